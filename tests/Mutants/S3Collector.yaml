# Defects in the S3 collector that would lose or repeat records.

- name: A listing forgets which objects it has read
  patches:
    - file: src/Mis.Edge.Collectors/S3/ListingPosition.cs
      find: ' || _written.ContainsKey(IdOf(one.Name))'
      replace: ''
  test: S3ListingTests.Objects_are_read_once_in_whatever_order_their_keys_and_times_arrive

- name: A sweep ignores the folders of earlier days
  patches:
    - file: src/Mis.Edge.Collectors/S3/BucketLister.cs
      find: '_position.Horizon - options.Lateness'
      replace: '_position.Horizon'
  test: S3ListingTests.A_search_costs_the_same_on_day_1000_and_a_sweep_finds_what_comes_weeks_late

- name: A search ignores the days of an outage
  patches:
    - file: src/Mis.Edge.Collectors/S3/BucketLister.cs
      find: '_position.SearchFrom - UsualDelay'
      replace: 'time.GetUtcNow() - UsualDelay'
  test: S3ListingTests.The_days_of_an_outage_are_searched_before_the_collector_has_caught_up

- name: The horizon follows the newest object without a margin
  patches:
    - file: src/Mis.Edge.Collectors/S3/BucketLister.cs
      find: 'sweep.CompleteUntil - AppearanceDelayMax'
      replace: 'sweep.CompleteUntil - (AppearanceDelayMax * 0)'
  test: S3ListingTests.The_position_stays_small_and_still_admits_a_replica_with_an_old_time

- name: The horizon follows the clock of the edge
  patches:
    - file: src/Mis.Edge.Collectors/S3/BucketLister.cs
      find: 'from), _newest)'
      replace: 'from), time.GetUtcNow())'
  test: S3ListingTests.A_clock_that_runs_ahead_of_the_store_skips_nothing

- name: An unread object behind the horizon counts as read
  patches:
    - file: src/Mis.Edge.Collectors/S3/ListingPosition.cs
      find: ' && !IsUnread(one);'
      replace: ';'
  test: S3ListingTests.A_denied_object_delays_no_other_and_is_read_when_it_is_allowed_weeks_later

- name: The start of a listing is not saved
  patches:
    - file: src/Mis.Edge.Collectors/S3/BucketLister.cs
      find: 'await sink.CommitAsync(position.Encode(), cancel);'
      replace: 'await sink.CommitAsync(null, cancel);'
  test: S3ListingTests.A_crash_or_an_old_position_neither_loses_nor_repeats_a_record

- name: A replaced object has the marks of its predecessor
  patches:
    - file: src/Mis.Edge.Collectors/S3/ObjectReader.cs
      find: '\n{content.Tag}'
      replace: ''
  test: S3ListingTests.A_crash_or_an_old_position_neither_loses_nor_repeats_a_record

- name: A broken download counts as a damaged object
  patches:
    - file: src/Mis.Edge.Collectors/S3/ObjectRecords.cs
      find: 'LogFileException or ObjectGoneException'
      replace: 'LogFileException or ObjectGoneException or CollectorException'
  test: S3ObjectTests.A_download_that_keeps_breaking_is_not_taken_for_a_corrupt_object

- name: A message is deleted before its records are durable
  patches:
    - file: src/Mis.Edge.Collectors/S3/QueueReader.cs
      find: 'await sink.CommitAsync(position: null, cancel);'
      replace: 'await queue.DeleteAsync(finished, cancel); await sink.CommitAsync(position: null, cancel);'
  test: S3QueueTests.A_message_is_deleted_only_after_its_records_are_durable

- name: The message of a failed object is deleted
  patches:
    - file: src/Mis.Edge.Collectors/S3/QueueReader.cs
      find: 'isComplete = false;'
      replace: ''
  test: S3QueueTests.A_denied_object_keeps_its_message_and_delays_no_other

- name: A message of another bucket is followed
  patches:
    - file: src/Mis.Edge.Collectors/S3/Notification.cs
      find: 'bucket != options.Bucket'
      replace: 'bucket.Length == 0'
  test: S3QueueTests.A_message_that_is_not_for_the_collector_is_reported_and_neither_followed_nor_deleted

- name: An unread object holds the horizon back
  patches:
    - file: src/Mis.Edge.Collectors/S3/BucketLister.cs
      find: 'else if (!_position.IsUnread(one)) '
      replace: 'else '
  test: S3ListingTests.A_denied_object_does_not_make_the_position_grow_and_is_reported_after_a_month

- name: An unread object is never given up
  patches:
    - file: src/Mis.Edge.Collectors/S3/BucketLister.cs
      find: '<= RetryPeriod)'
      replace: '<= RetryPeriod * 100)'
  test: S3ListingTests.A_denied_object_does_not_make_the_position_grow_and_is_reported_after_a_month

- name: A date in the prefix hides the keys below it
  patches:
    - file: src/Mis.Edge.Collectors/S3/BucketScan.cs
      find: ', options.Prefix.Length);'
      replace: ');'
  test: S3ListingTests.A_date_in_the_prefix_delays_nothing

- name: The date of an outer folder hides the keys below it
  patches:
    - file: src/Mis.Edge.Collectors/S3/KeyDates.cs
      find: 'dates.LastOrDefault('
      replace: 'dates.FirstOrDefault('
  test: S3ListingTests.A_date_in_an_outer_folder_delays_nothing

- name: The horizon passes objects that only a full sweep finds
  patches:
    - file: src/Mis.Edge.Collectors/S3/BucketLister.cs
      find: ' && _position.IsCrowded'
      replace: ''
  test: S3ListingTests.A_date_that_is_no_day_of_writing_hides_nothing_even_after_an_outage

- name: A full sweep jumps over earlier days
  patches:
    - file: src/Mis.Edge.Collectors/S3/BucketLister.cs
      find: 'DateTimeOffset.MinValue'
      replace: '_position.Horizon'
  test: S3ListingTests.A_date_that_is_no_day_of_writing_hides_nothing_even_after_an_outage

- name: A large position does not reach the partner
  patches:
    - file: src/Mis.Edge/Pairs/PairedFiles.cs
      find: '8 * 1024 * 1024'
      replace: '4 * 1024 * 1024'
  test: PairedPositionTests.The_largest_position_of_a_bucket_reaches_the_partner
