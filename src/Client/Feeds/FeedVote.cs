using Massif.Events;

namespace Massif.Client;

/// <summary>Compares the feeds of all replicas, which are equal at all correct ones, and decides what comes next.</summary>
/// <remarks>
/// <para>
/// Each replica has one message here, its next one; the others wait in its connection. An item comes next when f + 1 replicas have the same
/// as their next message. One of them is correct, so it is true, and nothing before it was left out. So each item comes once and in order,
/// however far the replicas are apart.
/// </para>
/// <para>A replica says that it does not have something (any more) with a gap. Others may still have it, because each has its own
/// disk.</para>
/// </remarks>
/// <param name="replicas">Number of replicas.</param>
/// <param name="oneCorrect">f + 1.</param>
/// <param name="start">The place at which reading begins.</param>
internal sealed class FeedVote(int replicas, int oneCorrect, FeedPlace start)
{
    private readonly Voter[] _voters = [.. Enumerable.Range(0, replicas).Select(_ => new Voter { Last = start })];
    private readonly SettledItems _settled = new();
    private FeedPlace _gapEnd; // Of the last gap that was passed.

    /// <summary>Gets the place up to which everything is decided.</summary>
    public FeedPlace Place { get; private set; } = start;

    /// <summary>Gets what replicas did wrong, with the index of each; the caller removes it.</summary>
    public Queue<(int Replica, string What)> Faults { get; } = new();

    /// <summary>Returns whether the vote needs the next message of a replica.</summary>
    public bool Needs(int replica) => _voters[replica].Next.Kind is FeedMessageKind.None or FeedMessageKind.Place;

    /// <summary>Takes the next message of a replica.</summary>
    public void Take(int replica, in FeedMessage message)
    {
        var voter = _voters[replica];
        if (message.Kind == FeedMessageKind.Begin)
        {
            (voter.Next, voter.Last, voter.Judged) = (default, message.Place, _settled.FirstBehind(message.Place));
            return;
        }

        var isInOrder = message.Kind == FeedMessageKind.Place ? message.Place >= voter.Last : message.Place > voter.Last;
        if (!isInOrder || (message.Kind == FeedMessageKind.Gap && message.From < voter.Last))
        {
            Faults.Enqueue((replica, $"sent {message.Place} after {voter.Last}"));
            return;
        }

        (voter.Next, voter.Last) = (message, message.Place);
        Judge(replica);
    }

    /// <summary>Returns the next item if f + 1 replicas have the same one.</summary>
    public bool TryTakeItem(out FeedMessage item)
    {
        item = default;
        foreach (var voter in _voters)
        {
            if (voter.Next.Kind != FeedMessageKind.Item || (item.Kind != FeedMessageKind.None && voter.Next.Place >= item.Place)) continue;
            var same = 0;
            foreach (var other in _voters)
                if (other.Next == voter.Next) same++;
            if (same >= oneCorrect) item = voter.Next;
        }

        if (item.Kind == FeedMessageKind.None) return false;
        _settled.Add(item.Place, item.Text);
        MoveTo(item.Place);
        return true;
    }

    /// <summary>Moves on to the highest place up to which f + 1 replicas have nothing. Returns whether that is further than now.</summary>
    public bool TryPass()
    {
        var to = Place;
        foreach (var voter in _voters)
        {
            var place = voter.Next.Kind == FeedMessageKind.Gap ? voter.Next.From : voter.Next.Place;
            if (voter.Next.Kind is FeedMessageKind.Gap or FeedMessageKind.Place && place > to && Count(place) >= oneCorrect) to = place;
        }

        if (to == Place) return false;
        MoveTo(to);
        return true;

        int Count(FeedPlace place) => _voters.Count(voter => voter.Next.SaysNothingUpTo(place));
    }

    /// <summary>
    /// Returns where the gap ends if f + 1 replicas do not have what comes next. The others may still have it.
    /// </summary>
    public FeedPlace? GapEnd()
    {
        var gaps = _voters.Where(voter => voter.Next.Kind == FeedMessageKind.Gap && voter.Next.From <= Place).ToList();
        return gaps.Count >= oneCorrect ? gaps.Min(voter => voter.Next.Place) : null;
    }

    /// <summary>Returns whether a replica could still confirm something before the end of a gap.</summary>
    public bool MayHave(int replica, FeedPlace gapEnd) => Needs(replica) && !_voters[replica].Next.SaysNothingUpTo(gapEnd);

    /// <summary>
    /// Returns whether f + 1 replicas may still have something before the end of a gap: they have sent it, or nothing at all. Faulty ones
    /// alone cannot cause that.
    /// </summary>
    public bool MayBeKept(FeedPlace gapEnd) =>
        _voters.Count(voter => voter.Next.Kind != FeedMessageKind.Gap && !voter.Next.SaysNothingUpTo(gapEnd)) >= oneCorrect;

    /// <summary>Moves on behind a gap, because nobody can confirm what was in it.</summary>
    public void PassGap(FeedPlace gapEnd)
    {
        _gapEnd = gapEnd;
        MoveTo(gapEnd);
    }

    private void MoveTo(FeedPlace place)
    {
        Place = place;
        for (var i = 0; i < _voters.Length; i++) Judge(i);
    }

    /// <summary>Compares the next message of a replica with what is decided, and removes it if it is not above that.</summary>
    private void Judge(int replica)
    {
        var voter = _voters[replica];
        var next = voter.Next;
        if (next.Kind == FeedMessageKind.None) return;
        voter.Judged = Math.Max(voter.Judged, _settled.Start);
        while (voter.Judged < _settled.End && next.SaysNothingUpTo(_settled[voter.Judged]))
            Faults.Enqueue((replica, $"omitted {_settled[voter.Judged++]}"));
        if (next.Kind == FeedMessageKind.Gap) voter.Judged = Math.Max(voter.Judged, _settled.FirstBehind(next.Place));
        if (next.Place > Place) return;

        voter.Next = default;
        if (next.Kind != FeedMessageKind.Item || _settled.Start > 0 && next.Place < _settled[_settled.Start]) return;
        if (voter.Judged < _settled.End && _settled[voter.Judged] == next.Place)
        {
            if (!_settled.IsAlike(voter.Judged++, next.Text)) Faults.Enqueue((replica, $"sent {next.Place} with different contents"));
        }
        else if (next.Place > _gapEnd) // In a gap it may be the only one that still has it.
        {
            Faults.Enqueue((replica, $"sent {next.Place}, which the other cores do not have"));
        }
    }

    /// <summary>What is known of one replica.</summary>
    private sealed class Voter
    {
        /// <summary>Gets or sets its next message.</summary>
        public FeedMessage Next { get; set; }

        /// <summary>Gets or sets the place behind its last message.</summary>
        public FeedPlace Last { get; set; }

        /// <summary>Gets or sets the number of the first settled item with which it was not compared.</summary>
        public long Judged { get; set; }
    }
}
