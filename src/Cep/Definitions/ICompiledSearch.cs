using System.Collections.Immutable;

namespace Massif.Cep;

/// <summary>What a rule set needs to know of the search of a scheduled rule.</summary>
internal interface ICompiledSearch
{
    /// <summary>Gets the names of the key's columns.</summary>
    ImmutableArray<string> KeyNames { get; }

    /// <summary>Gets the names that its <c>lookup</c> stages read.</summary>
    ImmutableArray<string> Lookups { get; }

    /// <summary>Gets the other names that it reads: those after <c>listed_in</c>.</summary>
    ImmutableArray<string> Lists { get; }

    /// <summary>Gets the memory of its patterns.</summary>
    long PatternBytes { get; }
}
