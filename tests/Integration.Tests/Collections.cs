using Xunit.Abstractions;

// A domain waits for much of its time. More at once would make it miss the real time limits of commands on two processors.
[assembly: CollectionBehavior(MaxParallelThreads = 2)]
[assembly: TestCollectionOrderer("Massif.Integration.Tests.NamedCollectionsFirst", "Massif.Integration.Tests")]

namespace Massif.Integration.Tests;

/// <summary>Classes run side by side, except those of the same collection.</summary>
internal static class Collections
{
    /// <summary>Tests that run a whole domain of processes for minutes, or build the program. Each can use all processors.</summary>
    public const string Heavy = "heavy";

    /// <summary>Tests with an <see cref="BadDays.OwnNetwork"/>, whose addresses are the same in the whole process.</summary>
    public const string Network = "network";
}

/// <summary>They run alone and last, because their many processes would starve the nodes inside other tests.</summary>
[CollectionDefinition(Collections.Heavy, DisableParallelization = true)]
public sealed class HeavyDefinition;

[CollectionDefinition(CommonDomain.Collection)]
public sealed class CommonDomainDefinition : ICollectionFixture<CommonDomain>;

/// <summary>Starts the long collections first, so that none of them runs alone at the end.</summary>
public sealed class NamedCollectionsFirst : ITestCollectionOrderer
{
    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) => testCollections
        .OrderByDescending(collection => collection.DisplayName is Collections.Network or CommonDomain.Collection)
        .ThenBy(collection => collection.DisplayName, StringComparer.Ordinal);
}
