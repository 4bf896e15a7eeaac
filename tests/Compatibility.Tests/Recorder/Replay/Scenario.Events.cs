using System.Text;
using Massif.Archive.Blocks;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Compatibility.Recorder;

/// <content>Batches, reports of edges and faults.</content>
internal sealed partial class Scenario
{
    private ulong _seq;

    public IReadOnlyList<CommandRecord> Commands =>
        [.. Host.Commands.After(0).Commands.Select(json => CommandRecord.FromJson(Encoding.UTF8.GetString(json.Span))!)];

    /// <summary>Gets the ID of the command that changed last.</summary>
    public string LastCommand => Commands[^1].Id;

    public string LastAlarm => Host.Correlation.Store.After(Host.Correlation.Store.Last - 1, 1).Alarms[^1].Id.ToString();

    /// <summary>Gets the last batch, as an archive would store it.</summary>
    public PlacedBatch LastBatch { get; private set; }

    /// <summary>Adds a batch to the current cut. The edge sent it <paramref name="age"/> seconds before the cut's time.</summary>
    public void Batch(IEnumerable<EventDraft> events, string edge = "edge1", StreamClass streamClass = StreamClass.Bulk, long age = 0)
    {
        var builder = new BatchBuilder();
        foreach (var draft in events) Expect(builder.TryAdd(draft), "an event to fit into its batch");
        var batch = builder.Build();
        var packed = new BatchPacker().Pack(batch, Domain.Has(Feature.ColumnarBatches), allowsShapes: Domain.Has(Feature.Segments));
        Payload([.. packed], batch.Length, edge, streamClass, age);
    }

    public void Payload(byte[] payload, int unpackedLength, string edge = "edge1", StreamClass streamClass = StreamClass.Bulk, long age = 0)
    {
        var instance = new InstanceId(Domain.Epoch, new(Domain.Find(edge)!.Index.Value, streamClass), 7, ++_seq);
        var bytes = new byte[BatchHeader.Length];
        var channel = (byte)(streamClass == StreamClass.Urgent ? 1 : 0);
        var sent = (Second - age) * 1_000_000_000;
        new BatchHeader(instance, channel, payload.Length, unpackedLength, Digest.Of(payload), sent, 0, Guid.Empty).Write(bytes);
        Execute(new("batch") { Data = [.. bytes, .. payload] });
        LastBatch = new(State.Feed.Head, Time, edge, instance.Incarnation.Number, instance.Seq, new(payload, unpackedLength));
    }

    public IEnumerable<EventDraft> FailedLogins(IEnumerable<string> addresses, int each = 3, bool replayed = false)
    {
        var draft = new EventDraft();
        foreach (var address in addresses.SelectMany(address => Enumerable.Repeat(address, each)))
        {
            draft.Reset("Failed password"u8);
            (draft.TimeObserved, draft.Outcome, draft.Count) = (Second * 1_000_000_000, EventOutcome.Failure, 1);
            if (replayed) (draft.Flags, draft.Time) = (EventFlags.Replayed, draft.TimeObserved);
            _ = IpAddress.TryParse(Encoding.UTF8.GetBytes(address), out var ip);
            draft.SetAddress(EventField.SourceAddress, ip);
            yield return draft;
        }
    }

    /// <summary>Sends failed logins, and makes a second cut in which correlation processes them.</summary>
    public void Attack(string address, int count = 3, string edge = "edge1", bool replayed = false)
    {
        Cut($"{count} failed logins from {address}", 1, () => Batch(FailedLogins([address], count, replayed), edge));
        Cut($"correlate the logins from {address}");
    }

    public void Report(string edge, string command, string state, string detail = "", StreamClass streamClass = StreamClass.Urgent) =>
        Internal($"{edge} reports {command} {state}", edge, streamClass, EventActions.Command,
            new CommandReport(command, state, detail, default).AddTo);

    public void ReportBlocking(string edge, string trouble, EventWord? action = null) =>
        Internal($"{edge} reports on blocking", edge, StreamClass.Bulk, action ?? EventActions.BlockingChanged,
            draft => draft.AddAttribute(BlockingReport.Attribute, Encoding.UTF8.GetBytes(trouble)));

    public void Fault(string node, string kind, params string[] reporters) => Execute(new("fault")
    {
        Text = Encoding.UTF8.GetString(new NodeFault(Time, Domain.Epoch, node, kind, [.. reporters], reporters.Length > 1).ToJson()),
    });

    private void Internal(string note, string edge, StreamClass stream, EventWord action, Action<EventDraft> fill) => Cut(note, 1, () =>
    {
        var draft = new EventDraft();
        draft.Reset("a report"u8);
        (draft.TimeObserved, draft.Dataset, draft.Action, draft.Parser) = (Time, Datasets.Massif, action, EventParser.Internal);
        fill(draft);
        Batch([draft], edge, stream);
    });
}
