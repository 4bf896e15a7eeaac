using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;
using Massif.Replicated.Holds;

namespace Massif.Replicated.Erasures;

/// <summary>Begins the erasures of one tenant. The cores check what a decision claims when they vote on its batches.</summary>
/// <param name="erasures">The erasures of all tenants.</param>
/// <param name="tenant">The number of the tenant.</param>
/// <param name="holds">Its legal holds.</param>
/// <param name="position">Returns the last position of the feed.</param>
internal sealed class ErasureHandler(AgreedErasures erasures, ushort tenant, AgreedHolds holds, Func<ulong> position)
    : DecisionHandler<EventErasure>(DecisionKind.Erasure, erasures.Name)
{
    private const long Second = 1_000_000_000;

    protected override EventErasure? Parse(string text, ConfigErrors errors) => EventErasure.Parse(text, errors, erasures.ErasesNames);

    protected override Rejection? Validate(EventErasure request, DecisionContext context)
    {
        // Otherwise one signature could erase events before they arrive.
        if (request.Batches.Any(batch => batch.Position > position()))
            return Rejection.Invalid("an erasure cannot name positions that the domain has not reached");
        return request.Batches.Select(FindHold).FirstOrDefault(hold => hold is not null) ?? erasures.CheckRoom(tenant, request);
    }

    protected override IReadOnlyList<Change> Describe(EventErasure request) => [request.Describe()];

    protected override void Apply(EventErasure request, DecisionContext context, PastDecision entry) =>
        erasures.Begin(tenant, request, entry);

    // A hold can begin or end within the second. The votes have the exact times.
    private Rejection? FindHold(ErasedEvents batch)
    {
        var channel = ErasedEvents.ChannelOnHold(batch.Channel);
        var (first, last) = (batch.Second * Second, ((batch.Second + 1) * Second) - 1);
        return holds.Check(channel, first, first) is null ? null : holds.Check(channel, last, last);
    }
}
