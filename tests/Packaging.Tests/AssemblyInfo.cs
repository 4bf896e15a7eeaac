// These tests build the program or run whole domains, and each of them uses all processors.
[assembly: CollectionBehavior(DisableTestParallelization = true)]
