create table if not exists synod_fence (
    name varchar(200) character set ascii collate ascii_bin not null primary key,
    token bigint not null,
    raised_at timestamp(6) default current_timestamp(6) not null
) engine = InnoDB;

create table if not exists synod_firing (
    job varchar(200) character set ascii collate ascii_bin not null,
    firing varchar(40) character set ascii collate ascii_bin not null,
    committed_at timestamp(6) default current_timestamp(6) not null,
    primary key (job, firing)
) engine = InnoDB;

create table if not exists synod_cursor (
    topic varchar(200) character set ascii collate ascii_bin not null,
    name varchar(200) character set ascii collate ascii_bin not null,
    token bigint not null,
    passed bigint not null,
    moved_at timestamp(6) default current_timestamp(6) not null,
    primary key (topic, name)
) engine = InnoDB;

create table if not exists synod_outbox (
    id bigint not null auto_increment primary key,
    topic varchar(200) character set ascii collate ascii_bin not null,
    tag bigint not null,
    event_count integer not null,
    size integer not null,
    events mediumtext character set utf8mb4 not null,
    context text not null,
    created_at timestamp(6) default current_timestamp(6) not null,
    key synod_outbox_order (topic, id)
) engine = InnoDB;

create table if not exists synod_outbox_topic (
    topic varchar(200) character set ascii collate ascii_bin not null primary key,
    source varchar(200) not null,
    batch_number bigint not null,
    mark bigint not null,
    batch_rows text not null,
    sent_rows text not null,
    context text not null
) engine = InnoDB;

create table if not exists synod_head (
    n bigint not null primary key
) engine = InnoDB;

create table if not exists synod_log (
    n bigint not null primary key,
    mark bigint not null,
    at bigint not null,
    seen bigint not null,
    digest bigint not null,
    entries longblob not null
) engine = InnoDB;

create table if not exists synod_snapshot (
    n bigint not null primary key,
    mark bigint not null,
    state longblob not null
) engine = InnoDB;

insert ignore into synod_head (n) values (0);

insert into synod_log (n, mark, at, seen, digest, entries)
select 0, 0, 0, 0, 0, '' from synod_head h left join synod_log l on l.n >= 0 where l.n is null;
