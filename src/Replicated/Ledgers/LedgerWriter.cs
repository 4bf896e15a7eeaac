using System.Buffers;
using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Reb.Wire;
using Massif.Replicated.Preparation;
using static System.FormattableString;

namespace Massif.Replicated.Ledgers;

/// <summary>Turns the entries of the feed into leaves. The JSON that it writes is hashed into the replicated state.</summary>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="ledger">The log.</param>
/// <param name="quotas">Decides what gets a leaf; null for everything.</param>
internal sealed class LedgerWriter(DomainDescription domain, AgreedLedger ledger, LedgerQuotas? quotas)
{
    private readonly HashSet<string> _individual = [.. domain.Channels.Where(channel => channel.Ledger).Select(channel => channel.Name)];
    private readonly EventJsonWriter _events = new();
    private readonly ArrayBufferWriter<byte> _json = new();

    /// <summary>Returns whether sealing a batch needs its events, and not just their hashes.</summary>
    public bool NeedsEvents(PreparedBatch prepared) => prepared.Stripes?.Any(content => _individual.Contains(content.Channel)) != false;

    /// <summary>Seals a batch, and gives each event of a ledger channel a leaf.</summary>
    public void Add(ulong position, in OutputItemHead head, PreparedBatch prepared)
    {
        var id = new EventId(domain.Nodes[head.Source.Stream.Source].Id, head.Source.Number, head.Seq, 0);
        var batch = new SealedBatch(position, head.Time, id, head.DeadlineMilliseconds, [])
        {
            IsStriped = domain.Has(Feature.StripedSeals),
            Tenant = (domain.TenantAt(head.Tenant) ?? DomainTenant.Default).Name, // Nobody's batch has no events.
        };
        var contents = prepared.Events?.Contents ?? [];
        foreach (var content in contents.Where(content => _individual.Contains(content.Channel)))
            foreach (var part in content.Parts) AddEvents(batch, content.Channel, part);
        ledger.Add(batch, salted => prepared.Stripes?.Select(salted.Commit) ?? contents.Select(salted.Commit));
    }

    /// <summary>Appends a revision of an alarm.</summary>
    public void Add(Alarm alarm, string tenant)
    {
        _json.ResetWrittenCount();
        // The default escaping, because the relaxed one depends on the Unicode version of the runtime.
        using (var json = new Utf8JsonWriter(_json)) AlarmJson.Write(json, alarm);
        // An alarm without an edge is one that the cores raise about nodes or quotas, a bounded number of times.
        if (alarm.Stream.Edge is { Length: > 0 } edge
            && !Fits(QuotaAccount.NameOf(QuotaAccount.Alarms, tenant, edge), alarm.RuleId, _json.WrittenSpan))
        {
            return;
        }

        ledger.Add(LeafKind.Alarm, Leaf.FieldsOf(tenant), _json.WrittenSpan);
    }

    /// <summary>Appends an entry of the history: the decision with its signature, or the JSON of a change that nobody signed.</summary>
    public void Add(PastDecision entry, SignedText? decision, ReadOnlySpan<byte> json, string tenant)
    {
        if (decision is not null)
        {
            var signed = decision.ToBytes();
            quotas?.Charge(decision, signed.Length);
            ledger.Add(LeafKind.Decision, Leaf.FieldsOf(tenant, entry.Kind), signed);
        }
        else if (entry.Kind is DecisionKind.Domain or DecisionKind.Renewal
            || Fits(QuotaAccount.NameOf(QuotaAccount.Changes, tenant, ""), entry.Operator, json))
        {
            ledger.Add(LeafKind.Change, Leaf.FieldsOf(tenant, entry.Kind), json);
        }
    }

    /// <summary>Appends a fault.</summary>
    public void Add(NodeFault fault) => ledger.Add(LeafKind.Fault, [], fault.ToJson());

    private bool Fits(string account, string member, ReadOnlySpan<byte> body) => quotas?.TryCharge(account, member, body) ?? true;

    private void AddEvents(SealedBatch batch, string channel, BatchPart part)
    {
        BatchReader.TryOpenStart(part.Batch.Span, out var events);
        var index = 0;
        var ofSources = QuotaAccount.NameOf(QuotaAccount.Events, batch.Tenant, batch.Batch.Edge);
        var ofEdge = QuotaAccount.NameOf(QuotaAccount.Records, batch.Tenant, batch.Batch.Edge);
        foreach (var view in events)
        {
            var number = part.NumberOf(index++);
            _json.ResetWrittenCount();
            _events.Write(_json, view with { Cutoff = batch.Cutoff }, batch.Batch with { Index = number });
            // The address is what the edge saw. A host name would be the sender's own choice.
            var source = view.TryGetAddress(EventField.PeerAddress, out var address) ? address.ToString() : "";
            var isInternal = view.Parser == EventParser.Internal;
            if (!Fits(isInternal ? ofEdge : ofSources, isInternal ? "" : source, _json.WrittenSpan)) continue;
            ledger.Add(LeafKind.Event, Leaf.FieldsOf(batch.Tenant, channel, Invariant($"{number}")), _json.WrittenSpan);
        }
    }
}
