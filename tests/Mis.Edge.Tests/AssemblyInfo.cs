// Many of these tests watch real timeouts of inputs, and another class beside them would take their processor.
[assembly: CollectionBehavior(DisableTestParallelization = true)]
