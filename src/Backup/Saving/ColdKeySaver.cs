using Massif.Client;
using Massif.Domain;

namespace Massif.Backup;

/// <summary>Adds the keys of the cold tier to a backup. One that is left out is a gap.</summary>
/// <remarks>Each key is a part that stays for good, because a run cannot read what earlier runs have encrypted.</remarks>
/// <param name="run">The backup.</param>
/// <param name="domain">The domain.</param>
internal sealed class ColdKeySaver(BackupRun run, DomainDescription domain)
{
    /// <summary>Saves the keys.</summary>
    /// <param name="cores">What each core has returned, which is not trusted.</param>
    /// <param name="listed">The IDs of the keys of all listed objects.</param>
    public void Save(IReadOnlyList<CoreColdKeys> cores, IReadOnlySet<string> listed)
    {
        // A faulty core must not fill the backup with keys of its own.
        var agreed = new Votes(domain.Quorums.Faults).Items(cores.Select(core => core.Keys.Select(ColdKeys.FingerprintOf)))
            .Concat(domain.Archive?.Cold?.AllKeys() ?? []).ToHashSet();
        var saved = run.SecretsOf(Part.ColdKey).Select(part => part.Id!).ToHashSet();
        foreach (var key in cores.SelectMany(core => core.Keys))
        {
            var fingerprint = ColdKeys.FingerprintOf(key);
            var isWanted = agreed.Contains(fingerprint) || listed.Contains(ColdKeys.IdOf(fingerprint));
            if (isWanted && saved.Add(fingerprint)) run.Add(new(Part.ColdKey) { Id = fingerprint }, key);
        }

        // A restored core without a key file encrypts with the first key that it is given, which must not be a retired one.
        var firstKeys = cores.Select(core => core.Keys.Take(1).Select(ColdKeys.FingerprintOf));
        var current = new Votes(domain.Quorums.Faults).Items(firstKeys).FirstOrDefault();
        if (run.SecretsOf(Part.ColdKey).FirstOrDefault(part => part.Id == current) is { } newest) run.MoveToFront(newest);

        var missing = listed.Union(agreed.Select(ColdKeys.IdOf)).Except(saved.Select(ColdKeys.IdOf)).Order(StringComparer.Ordinal).ToList();
        if (missing.Count == 0 && saved.Count > 0) return;
        var errors = cores.Where(core => core.Error is not null).Select(core => $"{core.Core}: {core.Error}")
            .DefaultIfEmpty("no core has it");
        run.AddShortfall($"The backup lacks the cold key{string.Concat(missing.Select(id => $" {id}"))} ({string.Join("; ", errors)}).");
    }
}
