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
