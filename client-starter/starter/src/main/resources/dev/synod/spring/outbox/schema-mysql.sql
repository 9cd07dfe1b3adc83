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
