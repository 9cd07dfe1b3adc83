--liquibase formatted sql
--changeset clinic:pets
create table pet (name varchar(20));
