using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Replicated.Holds;
using Massif.Storage;

namespace Massif.Mis.Core;

/// <summary>Purges the journals after the removal of a tenant, and reports what is left of it. The keeper deletes its archive.</summary>
internal sealed class RemovalModule : CoreModule, IHostModule
{
    private const string FileName = "purged-tenants";

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250), HoldPause = TimeSpan.FromMinutes(1);

    private NodeConfig? _config;
    private RemovedKeys? _keys;
    private List<string> _removedEarlier = [];
    private volatile string _waitsFor = "the purge has not begun";

    public override IEnumerable<ApiEndpoint> Polls => [RemovalApi.Get];

    private string PathOfList => Path.Combine(_config!.Options.DataDirectory, FileName);

    public void Connect(CoreContext core, CoreHost host, CoreReadModel model, NodeMembers members)
    {
        _config = core.Config;
        if (!core.Domain.Tenants.Any(tenant => tenant.IsRemoved)) return;
        _keys = new(core.Config);
        core.Services.Add(new("removed-keys", cancel => DestroyKeysAsync(model, cancel)) { ShowsInHealth = false });
        _removedEarlier = ListRemovedEarlier(core.Config);
        if (_removedEarlier.Count > 0)
            core.Services.Add(new("removed-tenants", cancel => PurgeAsync(host, model, cancel)) { ShowsInHealth = false });
    }

    public override void Map(ApiRouter api) => api.MapJson(RemovalApi.Get, call => Task.FromResult(Describe(call.Request.Name)));

    // The journal keeps the first state of its epoch, which is the last one of the epoch before, or after a restart any earlier one.
    private static List<string> ListRemovedEarlier(NodeConfig config)
    {
        if (config.Domain.RestartState is not null) return [];
        var epoch = config.Domain.Epoch;
        if (epoch < 3 || config.Options.Descriptions.After(epoch - 2) is not { } bytes || !SignedText.TryParse(bytes.Span, out var signed))
            return [];
        var earlier = DomainDescription.Parse(signed.Text).Domain?.Tenants ?? [];
        return [.. earlier.Where(tenant => tenant.IsRemoved).Select(tenant => tenant.Name)];
    }

    private string[] ReadPurged() => File.Exists(PathOfList) ? File.ReadAllLines(PathOfList) : [];

    private RemovalResponse? Describe(string name)
    {
        if (_config?.Domain.Tenants.FirstOrDefault(one => one.Name == name) is not { IsRemoved: true } tenant) return null;
        var remains = new List<string>();
        if (Directory.Exists(_config.Options.Core!.Archive?.For(tenant).Directory)) remains.Add("its archive");
        if (ReadPurged().Contains(name)) return _keys!.AddRemains(name, new(remains, NeedsEpoch: false));
        var needsEpoch = !_removedEarlier.Contains(name);
        remains.Add($"the journal ({(needsEpoch ? "it waits for the next epoch" : _waitsFor)})");
        return _keys!.AddRemains(name, new(remains, needsEpoch));
    }

    private async Task DestroyKeysAsync(CoreReadModel model, CancellationToken cancel)
    {
        await model.GetFeedRestartAsync(cancel); // It waits until the core has the state.
        await _keys!.RunAsync(name => model.QueryAsync(state => state.Get<AgreedHolds>().Protects(name), cancel), cancel);
    }

    private async Task PurgeAsync(CoreHost host, CoreReadModel model, CancellationToken cancel)
    {
        while (_removedEarlier.Except(ReadPurged()).ToList() is [_, ..] pending)
        {
            await model.GetFeedRestartAsync(cancel); // It waits until the core has the state.
            var free = await model.QueryAsync(state => pending.FindAll(name => !state.Get<AgreedHolds>().Protects(name)), cancel);
            if (free.Count == 0)
            {
                _waitsFor = "a legal hold keeps its events";
                await Task.Delay(HoldPause, cancel);
                continue;
            }

            var purge = new JournalPurge(host) { KeepsStartState = true };
            while (await model.AskAnyTimeAsync(current => current == host ? purge.Advance() : "the epoch has ended", cancel) is { } reason)
            {
                _waitsFor = reason;
                await Task.Delay(Pause, cancel);
            }

            AtomicFile.Write(PathOfList, string.Concat(ReadPurged().Concat(free).Select(name => name + "\n")));
        }

        await Task.Delay(Timeout.InfiniteTimeSpan, cancel);
    }
}
