using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>Reads the rules on which f + 1 cores agree, and compiles each version once for all browsers.</summary>
internal sealed class ActiveRules(VotingClient cores, DomainWatch watch, IncidentSettings settings)
{
    private readonly Lock _gate = new();

    // Until the first change, cores report only a digest. The text is the local copy that has this digest.
    private readonly Lazy<RuleSnapshot?>[] _local =
    [
        .. ShippedRules.Initial.Prepend(settings.OwnRules).Where(text => text.Length > 0).Distinct()
            .Select(text => new Lazy<RuleSnapshot?>(() => RuleSnapshot.Read(text, decided: ""))),
    ];

    private RuleSnapshot? _decided;
    private volatile TenantRuleFiles? _ofTenant;

    /// <summary>Gets the digest of the rules that f + 1 cores last reported; null if there is none.</summary>
    public string? Digest => DigestOf(watch.Now.Status);

    /// <summary>Returns a local copy of the initial rules. The cores remember only how many there were.</summary>
    public string? FindInitial(int count) => _local.Select(one => one.Value).FirstOrDefault(one => one?.Set.Rules.Length == count)?.File;

    /// <summary>Returns the file that a decided text stands for; null if the cores lack one of its parts.</summary>
    public Task<string?> GetFileAsync(string decided) =>
        Task.Run(async () => _ofTenant?.With(decided) ?? await cores.GetRuleFileAsync(decided, default));

    /// <summary>Returns the active rules, or why they are unknown.</summary>
    public Task<(RuleSnapshot? Rules, string? Error)> GetAsync(UserClient client) => Task.Run(() => ReadAsync(client));

    private async Task<(RuleSnapshot? Rules, string? Error)> ReadAsync(UserClient client)
    {
        const string Disagree = "Fewer than f + 1 cores report the same rules. Check the Topology page.";
        if (await client.QueryAsync(DecisionApi.Rules, Empty.Value, default) is not { Text: var text }) return (null, Disagree);
        if (TenantRuleFiles.ApplyTo(cores))
        {
            if (await TenantRuleFiles.ReadAsync(cores, default, _ofTenant) is not { } files) return (null, Disagree);
            _ofTenant = files;
            text = files.Revision;
        }

        if (text.Length > 0)
        {
            if (_decided is { } known && known.Decided == text) return (known, null);
            if ((_ofTenant?.File ?? await cores.GetRuleFileAsync(text, default)) is not { } file) return (null, Disagree);
            lock (_gate)
            {
                if (_decided?.Decided != text) _decided = RuleSnapshot.Read(file, text, _decided);
                return (_decided, _decided is null ? "This console cannot read the rules. Upgrade it to the version of the cores." : null);
            }
        }

        if ((Digest ?? DigestOf(await cores.GetStatusAsync(default))) is not { } digest) return (null, Disagree);
        return Array.Find(_local, one => one.Value?.Digest == digest) is { } local
            ? (local.Value, null)
            : (null, "The cores run a rules.yaml of which this console has no copy. Deploy it once with: massif rules apply FILE");
    }

    private string? DigestOf(DomainStatus? status) =>
        new Votes(watch.Faults).Identical(status?.Replicas.Select(core => core.Report?.RulesDigest) ?? []).FirstOrDefault();
}
