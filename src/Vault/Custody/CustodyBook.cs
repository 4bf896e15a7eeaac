using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Sharing;

namespace Massif.Vault.Custody;

/// <summary>The replicated state machine of the shared key in one epoch (docs/internals/protocols/custody.md).</summary>
public class CustodyBook(DomainDescription domain)
{
    /// <summary>How many reads can be open, and how many coins are retained.</summary>
    public const int Capacity = 64;

    /// <summary>The maximum size of a sealed answer.</summary>
    public const int AnswerBytesMax = 4_096;

    private const long ReadLifetime = 600 * RoundRules.Second;

    /// <summary>Gets the current state, which is immutable.</summary>
    public CustodyState State { get; private set; } = CustodyState.None;

    /// <summary>Gets or sets the state for checkpoints. It lacks the round that a new epoch implies until something changes.</summary>
    public CustodyState Stored
    {
        get;
        set
        {
            State = field = value;
            if ((value.Round ?? value.Key?.Round)?.IsFor(domain) == false) // S1
            {
                var version = RoundRules.NextVersion(value, domain);
                State = RoundRules.Open(value, domain) with { Version = version, Repairs = [], FalseDealers = [], Restores = [] };
            }

            PublicKey = value.Key?.IsLostIn(domain) == false ? value.Key.Commitments[0] : null;
        }
    } = CustodyState.None;

    /// <summary>Gets the key for <see cref="KeyWrap.Wrap"/>; null until it is generated, and if too few shares remain.</summary>
    public byte[]? PublicKey { get; private set; }

    /// <summary>Gets whether there is a key, but too few of its shares remain.</summary>
    public bool IsKeyLost => State.Key is not null && PublicKey is null;

    /// <summary>Returns a copy that another thread can read.</summary>
    public CustodyBook Copy() => new(domain) { Stored = Stored };

    /// <summary>Has a key generated, unless there is one, even a lost one, or it is being generated (S1, S13).</summary>
    public void Want()
    {
        if (State is { Key: null, Round: null }) Change(RoundRules.Open(State, domain));
    }

    /// <summary>Gives up the key if it is lost, and has a new one generated (S13).</summary>
    public void ReplaceKey()
    {
        if (IsKeyLost) Change(RoundRules.Open(State, domain) with { Key = null, Reads = [], LostKeys = State.LostKeys + 1 });
    }

    /// <summary>Returns whether a wrap cannot be opened because of the loss of a key.</summary>
    public bool IsForLostKey(byte[] wrap) => IsKeyLost || (State.LostKeys > 0 && !(PublicKey is { } key && KeyWrap.IsFor(key, wrap)));

    /// <summary>Returns why the custodians cannot answer a request, or null (S9).</summary>
    public Rejection? CheckRequest(CustodyRequest request) => Rejection.Invalid(
        !SealedBox.IsRecipient(request.ReaderKey) ? "the reader's key is not a usable X25519 public key"
        : PublicKey is null || !KeyWrap.IsFor(PublicKey, request.Wrap) ? "the custodians do not hold this record's key; see: massif check"
        : null);

    /// <summary>Opens a read, unless it is open or fails <see cref="CheckRequest"/>.</summary>
    /// <param name="request">The request.</param>
    /// <param name="reader">Who asks. At capacity, the reader with the most reads loses its oldest.</param>
    /// <param name="time">The agreed time, in nanoseconds since 1970 UTC.</param>
    public void Ask(CustodyRequest request, string reader, long time)
    {
        if (CheckRequest(request) is not null || FindRead(request.Id) is not null) return;
        List<CustodyRead> reads = [.. State.Reads, new(request, reader, time + ReadLifetime, [])];
        if (reads.Count > Capacity) reads.Remove(reads.GroupBy(read => read.Reader).MaxBy(own => own.Count())!.First());
        Change(State with { Reads = reads });
    }

    /// <summary>Has the coin for a label revealed, after generating the key if necessary. A label always gives the same coin.</summary>
    public void Toss(string label)
    {
        if (FindCoin(label) is not null) return;
        Want();
        Change(State with { Coins = [.. State.Coins.TakeLast(Capacity - 1), new(label, [])] });
    }

    /// <summary>Returns the 32 bytes of one of the latest coins; null until it is revealed.</summary>
    public byte[]? CoinOf(string label) => FindCoin(label)?.Value;

    /// <summary>Returns the answers to a read; null if it is not open.</summary>
    public CustodyAnswers? AnswersTo(string id) => FindRead(id) is { Answers: var answers } read && State.Key is { Round: var round } key
        ? new(round.Id, read.Request.Wrap, key.Commitments, [.. round.Custodians.Select(one => one.Core)], answers)
        : null;

    /// <summary>Returns why a decision must not be admitted, if it changes the domain in a way that endangers the key (S12).</summary>
    public Rejection? Admit(SignedText decision) =>
        State.Version > 0 && decision.Kind == DecisionKind.Domain && DomainDescription.Parse(decision.Text).Domain is { } next
            ? HandoverRules.Check(State, domain, next)
            : null;

    /// <summary>Replaces every deadline, after a reset of agreed time.</summary>
    public void MoveDeadlines(Func<long, long> move)
    {
        if (State.Version == 0) return;
        Change(State with
        {
            Reads = [.. State.Reads.Select(read => read with { Expires = move(read.Expires) })],
            Repairs = [.. State.Repairs.Select(account => account with { NextAt = move(account.NextAt) })],
            Restores = [.. State.Restores.Select(vote => vote with { Until = move(vote.Until) })],
            Round = State.Round is { DealFrom: { } from } round ? round with { DealFrom = move(from) } : State.Round,
        });
    }

    /// <summary>Drops the reads that have expired at an agreed time.</summary>
    public void BeginCut(long time)
    {
        while (State.Reads is [var oldest, ..] && oldest.Expires <= time) Change(State with { Reads = [.. State.Reads.Skip(1)] });
    }

    /// <summary>Returns why a post is rejected, or null.</summary>
    public Rejection? Check(Post post, long time) =>
        After(post, time) is null ? Rejection.Invalid("the post is invalid, or does not fit the current state of the shared key") : null;

    /// <summary>Applies a post, unless it is rejected.</summary>
    public void Apply(Post post, long time)
    {
        if (After(post, time) is { } next) Change(next);
    }

    private void Change(CustodyState next) => Stored = next with { Version = RoundRules.NextVersion(State, domain) };

    private CustodyRead? FindRead(string? id) => State.Reads.FirstOrDefault(read => read.Request.Id == id);

    private CustodyCoin? FindCoin(string? label) => State.Coins.FirstOrDefault(coin => coin.Label == label);

    /// <summary>Returns the bytes by which votes for a key are compared. Their hash is part of the state.</summary>
    protected virtual byte[] Encode(SharedKey key) => Encoding.UTF8.GetBytes(ApiJson.Write(key));

    private CustodyState? After(Post post, long time)
    {
        if (post.Node.Role != NodeRole.Core || ApiJson.TryRead<CustodyPost>(Encoding.UTF8.GetBytes(post.Body)) is not { } body) return null;
        var sender = CustodianId.Of(post.Node.Id, post.IsFromWarden ? post.Node.Warden!.EndToEndKeys : post.Node.EndToEndKeys);
        var (isOpen, isCommitted, value) = (body.Round == State.Round?.Id, body.Round == State.Key?.Round.Id, body.Value ?? []);
        return body.Action switch
        {
            CustodyAction.Join when isOpen => RoundRules.Join(State, sender, value, time),
            CustodyAction.Deal when isOpen && body.Dealing is { } dealing => RoundRules.Deal(State, sender, dealing, time),
            CustodyAction.Complain when isOpen => RoundRules.Complain(State, sender, body.Number, value),
            CustodyAction.Confirm when isOpen => RoundRules.Confirm(State, sender, body.Number),
            _ when !isCommitted => null,
            CustodyAction.Complain => RoundRules.ComplainLate(State, sender, body.Number, value),
            CustodyAction.Confirm => RoundRules.ConfirmLate(State, sender, body.Number),
            CustodyAction.Lose => RoundRules.Lose(State, sender),
            CustodyAction.Repair => RoundRules.Repair(State, sender, domain, time),
            CustodyAction.Restore when body.Key is { } later => HandoverRules.Restore(State, sender, later, Encode(later), domain, time),
            CustodyAction.Answer => Answer(FindRead(body.Name), new(State.Key!.Round.IndexOf(sender), value)),
            CustodyAction.Toss => Reveal(FindCoin(body.Name), new(State.Key!.Round.IndexOf(sender), value)),
            _ => null,
        };
    }

    // S10
    private CustodyState? Answer(CustodyRead? read, Contribution answer)
    {
        if (read is null || !IsFirst(answer, read.Answers) || answer.Value.Length > AnswerBytesMax) return null;
        return State with { Reads = [.. State.Reads.Select(one => one == read ? one with { Answers = [.. one.Answers, answer] } : one)] };
    }

    // S11
    private CustodyState? Reveal(CustodyCoin? coin, Contribution share)
    {
        if (coin is not { Value: null } || !IsFirst(share, coin.Shares)) return null;
        if (!ThresholdCoin.Verify(State.Key!.Commitments, share.Index, coin.Label, share.Value)) return null;
        var next = coin with { Shares = [.. coin.Shares, share] };
        if (next.Shares.Count > State.Key!.Round.Faults)
            next = new(coin.Label, [], ThresholdCoin.Combine(next.Shares.Select(one => (one.Index, one.Value))));
        return State with { Coins = [.. State.Coins.Select(one => one == coin ? next : one)] };
    }

    private static bool IsFirst(Contribution added, IReadOnlyList<Contribution> earlier) =>
        added.Index >= 0 && earlier.All(other => other.Index != added.Index);
}
