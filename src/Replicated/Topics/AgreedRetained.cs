using System.Buffers;
using System.Text;
using Massif.Contracts;
using Massif.Events;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Telemetry;

namespace Massif.Replicated.Topics;

/// <summary>The retained messages (B12, B13). A snapshot only copies their bytes.</summary>
public sealed class AgreedRetained(Counters counters) : StoredState("retained", new(), null), IOrderedApplication
{
    private BatchBuilder? _builder;

    /// <summary>Gets the messages.</summary>
    public RetainedSet Messages { get; private set; } = new();

    /// <inheritdoc />
    public void ResetTime(TimeReset reset)
    {
        foreach (var one in Messages.From("").Where(one => one.ExpirySeconds > 0 && one.Origin.Time > reset.To).ToList())
            Messages.Put(one.Name, RetainedMessage.Of(one.Origin with { Time = one.Origin.Time - reset.From + reset.To }, one.Batch.Span));
    }

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        foreach (var one in Messages.From("")) destination.Write(one.Bytes.Span);
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        var all = RetainedMessage.ReadAll(state) ?? throw new FormatException("The retained messages cannot be read.");
        Messages = new();
        foreach (var one in all) Messages.Put(one.Name, one);
    }

    /// <summary>Deletes the messages of topics and clients that a new table lacks.</summary>
    internal void OnTable(TopicTable table)
    {
        foreach (var one in Messages.From("").Where(one => table.IndexOf(one.Name) < 0 || table.FindClient(one.Client) is null).ToList())
            Messages.Put(one.Name, null);
    }

    /// <summary>Applies an admitted message. Returns false if there is no room; its name then has no message.</summary>
    internal bool TryApply(TopicTable table, RetainedOrigin origin, in EventView view, in PublishedMessage published, in BatchReader batch)
    {
        var message = RetainedMessage.Of(origin, view, _builder ??= new(), batch, origin.Index);
        // Expired messages give way only when the room is needed, so that a wrong time deletes nothing else.
        Messages.Expire(old => old.EndSecond < origin.Time / 1_000_000_000 && LimitReachedBy(message, table) is not null);
        var limit = LimitReachedBy(message, table);
        Messages.Put(Encoding.UTF8.GetString(published.Topic), limit is null ? message : null);
        if (limit is not null) counters.Of($"massif_topic_retained_refused_total{{reason=\"{limit}\"}}").Add();
        return limit is null;
    }

    /// <summary>Removes the messages that are erased events.</summary>
    internal void Erase(Func<RetainedOrigin, bool> isErased)
    {
        foreach (var one in Messages.From("").Where(one => isErased(one.Origin)).ToList()) Messages.Put(one.Name, null);
    }

    private string? LimitReachedBy(RetainedMessage? next, TopicTable table)
    {
        if (next is null) return null;
        var growth = Messages.GrowthBy(next.Client, next.Name, next.Charge);
        if (growth > 0 && Messages.ChargeOf(next.Client) + growth > table.RetainedBytesOf(next.Client)) return "client";
        return Messages.Bytes - (Messages.Find(next.Name)?.Bytes.Length ?? 0) + next.Bytes.Length > RetainedSet.BytesMax ? "domain" : null;
    }
}
