using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Contracts;
using Massif.Ledger;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Ledgers;
using Massif.Replicated.Ledgers;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

/// <summary>Serves <see cref="LedgerApi"/>. Everything is verified against the core's own tree before it is sent.</summary>
internal sealed class LedgerRoutes(ApiRouter api, CoreLedger? ledger)
{
    // Longer than an early seal takes, and short because a client also waits for a core that lags.
    private static readonly TimeSpan SealWait = TimeSpan.FromMilliseconds(500);

    private CoreLedger Ledger => ledger ?? throw new LedgerGapException(LedgerApi.NeedsUpgrade);

    public void Map()
    {
        api.MapJson(LedgerApi.Status, ReportAsync);
        Map(LedgerApi.Checkpoint, async call => Encoding.UTF8.GetBytes($"{await Ledger.SignAsync(call.Request.Size, call.Cancel)}"));
        Map(LedgerApi.Tile, async call =>
            Tile.Parse($"tile/{Uri.UnescapeDataString(call.Request.Path)}") is { } tile // Generated clients escape the slashes.
            && await Ledger.Current.Reader.Tree.ReadAsync(tile, call.Cancel) is { } bytes
                ? bytes
                : throw new LedgerGapException("no such tile"));
        Map(LedgerApi.Bodies, ReadBodiesAsync);
        api.MapJson(ColdApi.Seals, async call => ledger?.Cold is { } cold ? await cold.ListAsync(call.Request.First, call.Cancel) : null);
        Map(LedgerApi.Proof, ProveAsync);
        api.MapJson(LedgerApi.Holders, _ => Task.FromResult(ledger is null ? null : new HolderReports(ledger.Holders.ReadAll())));
        api.MapJson(LedgerApi.Quotas, call => api.Model.QueryAsync(state => state.Find<LedgerQuotas>()?.Report, call.Cancel));
        api.Map(LedgerApi.Endorse, call => EndorseAsync(call.Context, call.Cancel));
        Map(LedgerApi.Entries, async call => JsonSerializer.SerializeToUtf8Bytes(
            new LedgerEntries(await new LedgerLookup(Ledger, call.Model, call.Scope).FindEntriesAsync(call.Request.Id, call.Cancel)),
            ApiJson.Options));
        Map(LedgerApi.Decisions, async call => JsonSerializer.SerializeToUtf8Bytes(
            new LedgerEntries(await new LedgerLookup(Ledger, call.Model, call.Scope).FindDecisionsAsync(call.Request, call.Cancel)),
            ApiJson.Options));
        api.Map(LedgerRecordApi.List, call => api.Trust.MayErase(ApiClients.Of(call.Context).Operator)
            ? SendAsync(LedgerRecordApi.List, call, ListRecordsAsync)
            : ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status403Forbidden, "this requires an operator with the role admin"));
    }

    private void Map<TRequest, TResponse>(ApiEndpoint<TRequest, TResponse> endpoint, Func<ApiCall<TRequest>, Task<byte[]>> read)
        where TRequest : class
        where TResponse : class => api.Map(endpoint, call => SendAsync(endpoint, call, read));

    private async Task SendAsync<TRequest>(ApiEndpoint endpoint, ApiCall<TRequest> call, Func<ApiCall<TRequest>, Task<byte[]>> read)
    {
        call.Context.Response.Headers.CacheControl = "no-store"; // Even a tile changes after a disaster recovery.
        try
        {
            await api.Responses.AnswerBytesAsync(
                call.Context, endpoint.MediaType!, async body => body.Write(await read(call)), call.Cancel);
        }
        catch (LedgerGapException missing)
        {
            var status = missing.IsDamage ? StatusCodes.Status503ServiceUnavailable : StatusCodes.Status404NotFound;
            await ApiAnswers.ErrorAsync(call.Context, status, missing.Message);
        }
    }

    private async Task<byte[]> ListRecordsAsync(ApiCall<LedgerRecordsRequest> call)
    {
        var records = new TenantRecords(Ledger.ReadChecked(), call.Scope.Tenant.Name, call.Scope.IsConfined);
        return JsonSerializer.SerializeToUtf8Bytes(await records.ListAsync(call.Request, call.Cancel), ApiJson.Options);
    }

    private async Task<LedgerReport?> ReportAsync(ApiCall<LedgerStatusRequest> call)
    {
        if (ledger is null) return null;
        if (call.Request.Seal is { } size)
        {
            await api.Model.RequestSealAsync(size, call.Cancel);
            using var wait = CancellationTokenSource.CreateLinkedTokenSource(call.Cancel);
            wait.CancelAfter(SealWait);
            await ledger.WaitForSealAsync(size, wait.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return ledger.Report(await api.Model.QueryAsync(state => state.Ledger!.CoveringSize, call.Cancel));
    }

    private async Task<byte[]> ProveAsync(ApiCall<ProofRequest> call)
    {
        var proof = await new LedgerLookup(Ledger, call.Model, call.Scope).ProveAsync(call.Request, call.Cancel);
        // The seals name every batch, so these proofs would let a holder read the whole journal.
        return proof.Data.Sealed is not null && Ledger.Holders.Find(ApiClients.Of(call.Context).Operator) is not null
            ? throw new LedgerGapException("a holder can prove only events that have their own entries")
            : Encoding.UTF8.GetBytes($"{proof}");
    }

    private async Task EndorseAsync(HttpContext context, CancellationToken cancel)
    {
        if (await TryEndorseAsync(context, cancel) is not var (status, error))
        {
            context.Response.StatusCode = StatusCodes.Status202Accepted;
            return;
        }

        api.CountRejection("endorsement");
        await ApiAnswers.ErrorAsync(context, status, error);
    }

    private async Task<(int Status, string Error)?> TryEndorseAsync(HttpContext context, CancellationToken cancel)
    {
        if (ledger is null) return (StatusCodes.Status404NotFound, LedgerApi.NeedsUpgrade);
        if (ledger.Holders.Find(ApiClients.Of(context).Operator) is not { } holder)
            return (StatusCodes.Status403Forbidden, "only a holder may endorse the ledger");
        if (await RequestBody.TryReadAsync(context, HolderReport.BytesMax, cancel) is not { } body)
            return (StatusCodes.Status413PayloadTooLarge, "a report must not exceed 128 KiB");
        return ledger.Holders.TryStore(holder, body.ToArray())
            ? null
            : (StatusCodes.Status400BadRequest, "this is not a report with the signature of this holder");
    }

    private async Task<byte[]> ReadBodiesAsync(ApiCall<LedgerBodiesRequest> call)
    {
        if (Ledger.Scrubber.MayKeepErased) throw new LedgerGapException("this core is checking its copy") { IsDamage = true };
        var (bundle, ofSeals) = (call.Request.First / Tile.FullWidth, call.Request.What == "seals");
        var leaves = await Ledger.Current.Reader.Tree.ReadBundleAsync(bundle, call.Cancel);
        var bytes = new ArrayBufferWriter<byte>();
        var bodies = ofSeals
            ? await Ledger.Scrubber.Files.ReadSealsAsync(bundle, () => Ledger.Scrubber.RequestCheck(bundle), call.Cancel)
            : Ledger.Scrubber.Files.ReadBodies(bundle, ofSeals, () => Ledger.Scrubber.RequestCheck(bundle));
        foreach (var body in LedgerFiles.FirstOf(bodies.Where(IsServed), call.Request.First))
        {
            if (Leaf.Parse(leaves[(int)(body.Index % Tile.FullWidth)]).Kind == LeafKind.Event) ReadAudit.OnEventData(call.Context);
            body.Write(bytes);
        }

        return bytes.WrittenSpan.ToArray();

        bool IsServed(Body body)
        {
            if (body.Index - (bundle * Tile.FullWidth) is var slot && (slot < 0 || slot >= leaves.Count)) return false;
            var leaf = Leaf.Parse(leaves[(int)slot]);
            if (body.Matches(leaf) && leaf.Kind == LeafKind.Epoch) return true; // Public keys, which verify the records of edges.
            if (body.Matches(leaf)) return !call.Scope.IsRestricted || (leaf.Channel is { } channel && call.Scope.AllowsChannel(channel));
            Ledger.Scrubber.RequestCheck(bundle);
            return false;
        }
    }
}
