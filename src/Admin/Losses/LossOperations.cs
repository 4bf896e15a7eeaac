using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Lists lost history, and writes it off.</summary>
internal static class LossOperations
{
    private const int VisibleAttempts = 25;

    private static readonly TimeSpan VisiblePause = TimeSpan.FromMilliseconds(200);

    /// <summary>Has the cores compare their cold objects with the store, if they have one. An outage must not pass for "no loss".</summary>
    public static async Task CompareColdStoreAsync(this OperationContext context, CancellationToken cancel)
    {
        var cores = (await context.Cores.GetStatusAsync(cancel)).Replicas;
        var withStore = cores.Count(core => core.Report?.Archive?.Cold is not null);
        if (!context.Has(Feature.ColdTier) || withStore < context.Cores.Options.OneCorrect) return;
        if (await new ColdComparison(context.Cores).RunAsync(cancel) is { IsConfirmed: false } failed)
            throw Failure.NotDone(["Fewer than f + 1 cores could compare their cold objects with the store.", .. failed.Errors]);
    }

    /// <summary>Returns the losses that are not written off.</summary>
    public static async Task<IReadOnlyList<HistoryLoss>> ReadLossesAsync(this OperationContext context, CancellationToken cancel)
    {
        var losses = await context.Cores.GetLossesAsync(cancel);
        return losses is { IsKnown: false, Open: [] } ? throw context.Unknown("what their archives lack") : losses.Open;
    }

    /// <summary>Waits a moment until no loss is open, because some cores apply a write-off after f + 1 have confirmed it.</summary>
    public static async Task AwaitWrittenOffAsync(this OperationContext context, CancellationToken cancel)
    {
        for (var attempt = 1; (await context.Cores.GetLossesAsync(cancel)).Describe() is { } open; attempt++)
        {
            if (attempt == VisibleAttempts) throw Failure.NotDone($"The write-off is recorded, but more {open}. Repeat the command.");
            await Task.Delay(VisiblePause, cancel);
        }
    }

    /// <summary>Returns the write-offs, oldest first.</summary>
    public static async Task<IReadOnlyList<WriteOff>> ReadWriteOffsAsync(this OperationContext context, CancellationToken cancel)
    {
        if (!context.Has(Feature.WriteOffs)) return [];
        var response = await context.Cores.QueryAsync(LossApi.WriteOffs, Empty.Value, cancel);
        return response?.WriteOffs ?? throw context.Unknown("the list of write-offs");
    }

    /// <summary>Writes off some losses. The text is checked first, because no core sees a proposal until it is approved.</summary>
    public static async Task WriteOffAsync(
        this OperationContext context, IReadOnlyList<HistoryLoss> losses, string reason, CancellationToken cancel)
    {
        context.Require(Feature.WriteOffs, LossApi.Requires);
        foreach (var some in losses.Chunk(LossApi.MaxLossesPerDecision))
        {
            var text = new WriteOffRequest(reason, some).ToText();
            var errors = new ConfigErrors();
            if (WriteOffRequest.Parse(text, errors) is null) throw Failure.OfRequest(errors);
            await context.DecideAsync(DecisionKind.WriteOff, text, cancel);
        }
    }
}
