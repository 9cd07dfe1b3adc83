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
