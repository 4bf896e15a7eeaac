using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core;

/// <summary>Stores the cold keys that administrators give, serves them, and fetches the domain's keys from the other cores.</summary>
internal sealed partial class ColdKeyModule(LedgerModule ledger) : CoreModule
{
    private const int MaxBodyBytes = 2 * ColdKeyList.MaxKeys * ColdKeys.Digits; // Twice the digits leaves room for JSON.

    // A new core's history waits for the keys. Once it has them, only a lost file is left to notice.
    private static readonly TimeSpan FirstRetry = TimeSpan.FromMilliseconds(250), LongestInterval = TimeSpan.FromSeconds(30);

    private CoreContext? _core;

    private DomainColdStore? Store => _core?.Domain.Archive?.Cold;

    private ColdKeyring? Keyring => _core is null ? null : ColdKeyring.In(_core.Config.Options.DataDirectory);

    public override void Open(CoreContext core)
    {
        _core = core;
        if (Store is not null && core.Config.Options.Core!.Archive is not null)
            core.Services.Add(new("cold-keys", KeepFetchingAsync) { ShowsInHealth = false }); // The cold tier reports a missing key.
    }

    public override void Map(ApiRouter api)
    {
        api.Map(ColdApi.Keys, call => ReportErrorsAsync(call.Context, () =>
        {
            // The key of a core's separate store must protect it from the other cores.
            var keys = ApiClients.Of(call.Context).IsCore ? Named(ReadAvailable()) : ReadAll();
            return api.SendJsonAsync(call.Context, ColdKeyList.Of(keys), call.Cancel);
        }));
        api.Map(ColdApi.AddKeys, call => ReportErrorsAsync(call.Context, () => AddAsync(call)));
    }

    private static async Task ReportErrorsAsync(HttpContext context, Func<Task> handle)
    {
        try
        {
            await handle();
        }
        catch (IOException failure) when (!context.Response.HasStarted)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status503ServiceUnavailable, failure.Message);
        }
    }

    private async Task AddAsync(ApiCall<Empty> call)
    {
        var body = await RequestBody.TryReadAsync(call.Context, MaxBodyBytes, call.Cancel);
        if (ApiJson.TryRead<ColdKeyList>(body.GetValueOrDefault().Span)?.Parse() is not { } keys)
        {
            await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status400BadRequest, "the body is not a list of cold keys");
            return;
        }

        Add(keys, ApiClients.Of(call.Context).Name);
        call.Context.Response.StatusCode = StatusCodes.Status202Accepted;
    }

    private void Add(IReadOnlyList<byte[]> keys, string source)
    {
        var dropped = (Keyring ?? throw new IOException("it has no data directory")).Add(keys, Store);
        var ids = string.Join(", ", keys.Select(key => ColdKeys.IdOf(ColdKeys.FingerprintOf(key))));
        LogStored(_core!.Logger, ids, source);
        if (dropped > 0) LogDropped(_core.Logger, dropped);
    }

    private IReadOnlyList<byte[]> ReadAll() => _core?.Config.Options.ArchiveIn(_core.Domain)?.Cold?.ReadKeys() ?? Keyring?.Read() ?? [];

    // A core that lacks one key can still supply the others.
    private IReadOnlyList<byte[]> ReadAvailable()
    {
        try
        {
            return ReadAll();
        }
        catch (IOException)
        {
            return Keyring!.Read();
        }
    }

    private List<byte[]> Named(IEnumerable<byte[]> keys)
    {
        var named = Store?.AllKeys().ToHashSet() ?? [];
        return [.. keys.Where(key => named.Contains(ColdKeys.FingerprintOf(key)))];
    }

    private async Task KeepFetchingAsync(CancellationToken cancel)
    {
        var client = new ColdKeyClient(ledger.Ledger!.Client);
        for (var retry = FirstRetry; ; retry = retry * 2 < LongestInterval ? retry * 2 : LongestInterval)
        {
            // Keys from its own key files are stored too, so that the section can be removed from node.yaml.
            AddMissing(ReadAvailable(), "its key files");
            if (FindMissing().Count > 0)
            {
                var peers = _core!.Domain.Replicas.Where(core => core.Id != _core.Config.Self.Id);
                await foreach (var request in Task.WhenEach(peers.Select(core => client.GetAsync(core.Id, cancel))))
                {
                    var peer = await request;
                    AddMissing(peer.Keys, peer.Core);
                }
            }

            await Task.Delay(retry, cancel);
        }
    }

    private HashSet<string> FindMissing() => [.. Store!.AllKeys().Except(Keyring!.Read().Select(ColdKeys.FingerprintOf))];

    // A key with a fingerprint in the description is right, whoever sends it.
    private void AddMissing(IEnumerable<byte[]> offered, string source)
    {
        var missing = FindMissing();
        var keys = offered.Where(key => missing.Remove(ColdKeys.FingerprintOf(key))).ToList();
        if (keys.Count > 0) Add(keys, source);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "cold tier: stored the keys {Ids} from {Source}")]
    private static partial void LogStored(ILogger logger, string ids, string source);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "cold tier: dropped the {Count} oldest keys that the domain does not name, because the core was given too many")]
    private static partial void LogDropped(ILogger logger, int count);
}
