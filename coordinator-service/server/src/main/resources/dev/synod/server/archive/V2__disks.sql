-- The disks of the voters that began this archive, as "1=7f3a 2=c01d". Another cluster of the same name has others.
alter table synod_archive_progress add column disks varchar;
