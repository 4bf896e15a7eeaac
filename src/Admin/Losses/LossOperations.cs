using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Reads and signs write-offs.</summary>
internal static class LossOperations
{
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
