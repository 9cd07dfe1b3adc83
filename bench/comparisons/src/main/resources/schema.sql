create table account (id int primary key, balance bigint not null);
insert into account select id, 0 from generate_series(0, 6400) id;
analyze account;

create table outbox (id bigserial primary key, data text not null);
create table delivery (id bigserial primary key, account int not null);

-- ShedLock
create table shedlock (
    name varchar(64) primary key,
    lock_until timestamp not null,
    locked_at timestamp not null,
    locked_by varchar(255) not null
);

-- Spring Integration
create table int_lock (
    lock_key char(36) not null,
    region varchar(100) not null,
    client_id char(36),
    created_date timestamp not null,
    expired_after timestamp not null,
    primary key (lock_key, region)
);
