create table account (id varchar(40) primary key, cents bigint not null);
create table settlement (settled_day date not null);
create table placed_order (id varchar(40) primary key, cents bigint not null);
create table invoice (event varchar(250) primary key, cents bigint not null);
create table tenant (id varchar(40) primary key);
