using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Intel;

namespace Massif.Cli;

/// <summary>The indicator lists. One that expires, wholly or in part, is a feed, and one that a token edits is a playbook's.</summary>
internal sealed class ListConfig(ConfigSet set) : FolderKind<IndicatorSet, IntelList>(set, "lists/", ".txt", DecisionKind.Intel)
{
    private readonly Dictionary<string, IndicatorSet> _downloads = [];

    protected override IndicatorSet? Read(string file, ref string name, ConfigErrors errors)
    {
        if (IndicatorList.CheckName(name) is { } error) errors.Add(file, 0, "", error);
        return ImportErrors.Catch(file, errors, () =>
        {
            using var content = File.OpenRead(file);
            var import = IndicatorFile.Read(IndicatorFile.Load(content), TimeProvider.System.GetUtcNow());
            if (!import.IsExact) Set.Warnings.AddRange(import.Describe().Select(line => $"{file}: {line}"));
            return import.Set;
        });
    }

    protected override async Task<IEnumerable<(string Name, IntelList Item)>> ListAsync(CancellationToken cancel) =>
        (await IntelOperations.ListAsync(Session, cancel)).Lists.Select(list => (list.Name, list));

    // No file can be empty, so an emptied list is left to the program that fills it.
    protected override async Task<bool> IsForeignAsync(IntelList item, CancellationToken cancel) =>
        item.Expires is not null || item.Indicators == 0 || item.UpdatedBy.Contains(TokenSigner.Prefix, StringComparison.Ordinal)
        || (await DownloadAsync(item, cancel)).Entries.Any(one => one.ExpiresAt is not null);

    protected override string? WhyInUse(string name) => Set.Rules.WhyInUse(name);

    protected override async Task<IReadOnlyList<string>?> CompareAsync(
        string name, IndicatorSet wanted, IntelList? stored, CancellationToken cancel)
    {
        var before = stored is null ? IndicatorSet.Empty : await DownloadAsync(stored, cancel);
        if (stored is { Complete: true, Expires: null } && !before.EditsTo(wanted).Any()) return null;
        return Compare(LinesOf(before), LinesOf(wanted)) is [_, ..] lines ? lines : ["the entries stay, and their expiry changes"];
    }

    protected override Task SetAsync(string name, IndicatorSet wanted, IntelList? stored, CancellationToken cancel) =>
        IntelOperations.ReplaceAsync(Session, new(name, wanted, null, MayReplace: true), () => Task.FromResult<Cep.RuleSet?>(null), cancel);

    protected override Task RemoveAsync(IntelList item, CancellationToken cancel) => IntelOperations.RemoveAsync(Session, item, cancel);

    protected override async Task<string> WriteAsync(IntelList item, CancellationToken cancel) =>
        string.Concat(LinesOf(await DownloadAsync(item, cancel)).Select(line => $"{line}\n"));

    private static List<string> LinesOf(IndicatorSet list) => [.. list.Entries.Select(one => one.ToString()).Order(StringComparer.Ordinal)];

    private async Task<IndicatorSet> DownloadAsync(IntelList list, CancellationToken cancel) =>
        _downloads.GetValueOrDefault(list.Name) ?? (_downloads[list.Name] = await IntelOperations.DownloadAsync(Session, list, cancel));
}
