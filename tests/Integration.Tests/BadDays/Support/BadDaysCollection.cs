namespace Massif.Integration.Tests.BadDays;

/// <summary>Tests that run a domain or depend on real time limits. They run alone, after all other classes.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class BadDaysCollection
{
    public const string Name = "bad days";
}
