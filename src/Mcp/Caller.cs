using Massif.Client;
using Massif.Domain;

namespace Massif.Mcp;

/// <summary>On whose behalf a tool reads in one domain: an operator, or a token.</summary>
/// <param name="Cores">The cores, which apply the caller's tenant and channels.</param>
/// <param name="Domain">The description with the keys of the cores; null in a console that does not know it.</param>
/// <param name="ReadsAlarms">Whether it may also read incidents, alarms, rules and proofs.</param>
internal sealed record Caller(VotingClient Cores, DomainDescription? Domain, bool ReadsAlarms)
{
    /// <summary>Gets the name of the domain.</summary>
    public string Name => Cores.Options.Domain;

    /// <summary>Gets the directory that may have a file of assets; null for none.</summary>
    public string? Home { get; init; }

    /// <summary>Gets the reader of the local copy of the rules that hold until the first decision.</summary>
    public Func<string> ReadOwnRules { get; init; } = () => "";

    public bool Has(Feature feature) => Domain?.Has(feature) is not false;
}
