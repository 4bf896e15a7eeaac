using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Lists lost history, and writes it off.</summary>
internal static class LossOperations
{
    private const int VisibleAttempts = 25, MaxNamedTenants = 10;

    private static readonly TimeSpan VisiblePause = TimeSpan.FromMilliseconds(200);

    /// <summary>Has the cores compare their cold objects with the store, if they have one. An outage must not pass for "no loss".</summary>
    public static async Task CompareColdStoreAsync(this OperationContext context, CancellationToken cancel)
    {
        var cores = (await context.Cores.GetStatusAsync(cancel)).Replicas;
        var withStore = cores.Count(core => core.Report?.Archive?.Cold is not null);
        if (withStore < context.Cores.Options.OneCorrect) return;
        if (await new ColdComparison(context.Cores).RunAsync(cancel) is { IsConfirmed: false } failed)
            throw Failure.NotDone(["Fewer than f + 1 cores could compare their cold objects with the store.", .. failed.Errors]);
    }

    /// <summary>Returns the losses that are not written off.</summary>
    /// <remarks>Without a tenant, the context's applies. The losses of the default one then include those of all.</remarks>
    public static async Task<DomainLosses> ReadLossesAsync(this OperationContext context, string? tenant, CancellationToken cancel)
    {
        var losses = await GetLossesAsync(context, tenant, cancel);
        return losses is { IsKnown: false, Open: [] } ? throw context.Unknown("what their archives lack") : losses;
    }

    /// <summary>Returns the first tenants that have lost events which are not written off.</summary>
    public static async Task<List<string>> ListTenantsWithLossesAsync(this OperationContext context, CancellationToken cancel)
    {
        var names = new List<string>();
        if (!HasLostEvents(await context.Cores.GetLossesAsync(cancel))) return names;
        foreach (var tenant in context.Domain!.PresentTenants().TakeWhile(_ => names.Count < MaxNamedTenants))
            if (HasLostEvents(await GetLossesAsync(context, tenant.Name, cancel))) names.Add(tenant.Name);
        return names;

        static bool HasLostEvents(DomainLosses losses) => losses.Open.Any(loss => loss.Channel != HistoryLoss.Seals);
    }

    /// <summary>Returns losses that concern only one tenant, or with null all. Lost seals always concern all.</summary>
    public static List<HistoryLoss> Confine(IEnumerable<HistoryLoss> losses, string? tenant) =>
        [.. losses.Select(loss => loss.Channel == HistoryLoss.Seals ? loss : loss with { Tenant = tenant })];

    /// <summary>Fails during an outage of the cold store, in which the cores would not notice a loss.</summary>
    public static async Task RequireColdAccessAsync(this OperationContext context, CancellationToken cancel)
    {
        var status = await context.Cores.GetStatusAsync(cancel);
        var cores = status.Replicas.Select(core => (core.Id, core.Report?.Archive?.Cold));
        if (ColdStoreCheck.CheckAccess(cores, status.Faults).Any())
            throw Failure.NotDone("No loss is known, but the cold tier fails, so its history is not confirmed. See: massif status");
    }

    /// <summary>Returns the losses that remain after a write-off, which some cores apply after f + 1 have confirmed it.</summary>
    public static async Task<DomainLosses> AwaitWrittenOffAsync(
        this OperationContext context, IReadOnlyList<HistoryLoss> writtenOff, string? tenant, CancellationToken cancel)
    {
        for (var attempt = 1; ; attempt++)
        {
            var losses = await GetLossesAsync(context, tenant, cancel);
            var isApplied = losses is not { IsKnown: false, Open: [] } && !losses.Open.Any(IsWrittenOff);
            if (isApplied || attempt == VisibleAttempts) return losses;
            await Task.Delay(VisiblePause, context.Time, cancel);
        }

        bool IsWrittenOff(HistoryLoss open) =>
            writtenOff.Any(loss => loss.Channel == open.Channel && loss.First <= open.Last && loss.Last >= open.First);
    }

    /// <summary>Returns one range for each channel, which includes the intact history between its losses.</summary>
    public static List<HistoryLoss> MergeByChannel(IEnumerable<HistoryLoss> losses) =>
    [
        .. losses.GroupBy(loss => loss.Channel).Select(own => new HistoryLoss(
            own.Key, own.Min(loss => loss.First), own.Max(loss => loss.Last), own.Min(loss => loss.Since), own.Max(loss => loss.Until))),
    ];

    /// <summary>Returns the write-offs, oldest first.</summary>
    public static async Task<IReadOnlyList<WriteOff>> ReadWriteOffsAsync(this OperationContext context, CancellationToken cancel)
    {
        var response = await context.Cores.QueryAsync(LossApi.WriteOffs, Empty.Value, cancel);
        return response?.WriteOffs ?? throw context.Unknown("the list of write-offs");
    }

    /// <summary>Writes off some losses. The text is checked first, because no core sees a proposal until it is approved.</summary>
    public static async Task WriteOffAsync(
        this OperationContext context, IReadOnlyList<HistoryLoss> losses, string reason, CancellationToken cancel)
    {
        foreach (var some in losses.Chunk(LossApi.MaxLossesPerDecision))
        {
            var text = new WriteOffRequest(reason, some).ToText();
            var errors = new ConfigErrors();
            if (WriteOffRequest.Parse(text, errors) is null) throw Failure.OfRequest(errors);
            await context.DecideAsync(DecisionKind.WriteOff, text, cancel);
        }
    }

    private static Task<DomainLosses> GetLossesAsync(OperationContext context, string? tenant, CancellationToken cancel) =>
        tenant is null
            ? context.Cores.GetLossesAsync(cancel)
            : context.Cores.In(tenant).GetLossesAsync(new(LossesRequest.Own), cancel);
}
