using System.Buffers;
using System.Text;
using System.Text.Json.Serialization;
using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;
using static System.FormattableString;

namespace Massif.Replicated.Ledgers;

/// <summary>The transparency log: appends leaves in the total order, and seals each block (docs/internals/ledger.md).</summary>
/// <remarks>It must be the first ordered application, so that a new origin begins before any other adds a leaf.</remarks>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="position">Returns the last position of the feed, including the cut under way.</param>
/// <param name="continueFeed">Makes the feed continue after a position.</param>
/// <param name="store">Stores the leaves on this replica; null to keep none.</param>
public sealed class AgreedLedger(DomainDescription domain, Func<ulong> position, Action<ulong> continueFeed, ILedgerStore? store)
    : StoredState("ledger", Format, domain.FeatureLevel), IOrderedApplication
{
    /// <summary>How long a block stays open, in nanoseconds of agreed time.</summary>
    public const long BlockNanoseconds = 2_000_000_000;

    /// <summary>The most batches under one seal.</summary>
    public const int BatchesMax = 1_024;

    private const int TrickleBatches = 4;
    private const long RoundNanoseconds = (Rounds.PeriodMilliseconds + 100) * 1_000_000L;

    private static readonly StateFormat Format = new StateFormat(Level2Json.WithNulls)
        .With<LedgerSnapshot>("origin epoch time sealed_size first closes_at batches edge salts last_redaction early")
        .With<EarlySealAccount>("last_at full_at is_pending");

    private readonly ArrayBufferWriter<byte> _salted = new();
    private LedgerSnapshot _state = new();
    private TreeEdge _edge = new();
    private SaltSource _salts = new(default);

    /// <summary>Gets the origin; null before the first cut.</summary>
    public string? Origin => _state.Origin;

    /// <summary>Gets the origin; null also before the first cut after a restart, which changes it.</summary>
    public string? SettledOrigin => IsEpochPending && domain.RestartedBy is not null ? null : Origin;

    /// <summary>Gets the number of leaves.</summary>
    public long Size => _edge.Size;

    /// <summary>Gets the size at the last seal; 0 if this origin has none.</summary>
    public long SealedSize => _state.SealedSize;

    /// <summary>Gets the statement that closes the open block early; null if there is none, or it may not close earlier.</summary>
    public CoreStatement? SealRequest => _state.ClosesAt > Early.NextAt && domain.Has(Feature.EarlySeals)
        ? new(StatementKind.SealRequested, 0, new((ulong)SealedSize, 0, 0, 0))
        : null;

    /// <summary>Gets the index of the newest leaf of the kind <see cref="LeafKind.Redact"/>; null if there is none.</summary>
    public long? LastRedaction => _state.LastRedaction;

    /// <summary>Gets the smallest size of a checkpoint that covers everything that has been ordered.</summary>
    public long CoveringSize => Size + (IsEpochPending ? 2 : _state.ClosesAt is null ? 0 : 1);

    /// <inheritdoc />
    /// <remarks>After an upgrade or a recovery, the new origin must not wait for the next event.</remarks>
    public long? Deadline => IsEpochPending && domain.Epoch > 1 ? _state.Time + 1 : _state.ClosesAt + WaitForRound;

    /// <summary>Gets the agreed time of the latest cut.</summary>
    internal long Time => _state.Time;

    /// <summary>Gets whether this epoch has had no cut yet.</summary>
    internal bool IsEpochPending => _state.Epoch != domain.Epoch;

    // During a trickle, the next round closes the block, which then needs no cut of its own.
    private long WaitForRound => IsTrickling && !Early.IsPending && domain.Has(Feature.PacedRounds) ? RoundNanoseconds : 0;

    private bool IsTrickling => _state.Batches.Count >= TrickleBatches && _state.Time + RoundNanoseconds > _state.ClosesAt;

    private EarlySealAccount Early => _state.Early ?? EarlySealAccount.Unused;

    /// <inheritdoc />
    public void BeginCut(long time)
    {
        _state.Time = time;
        if (IsEpochPending) BeginEpoch();
        if (time >= _state.ClosesAt) Close();
    }

    /// <inheritdoc />
    public void Confirm(in CoreStatement statement, long time)
    {
        if (statement != SealRequest) return; // ES1
        var closesAt = Math.Max(time, Early.NextAt);
        _state.ClosesAt = closesAt;
        _state.Early = Early.Charge(closesAt);
        if (time == closesAt) Close();
    }

    /// <inheritdoc />
    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        Span<byte> bytes = stackalloc byte[BatchHeader.Length];
        header.Write(bytes);
        _salts.Mix(bytes);
    }

    /// <inheritdoc />
    public void ResetTime(TimeReset reset)
    {
        if (_state.ClosesAt > reset.To + BlockNanoseconds) _state.ClosesAt = reset.To + BlockNanoseconds;
        _state.Early = _state.Early?.After(reset);
    }

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (Origin is null) return;
        var edge = new ArrayBufferWriter<byte>();
        _edge.Write(edge);
        (_state.Edge, _state.Salts) = (edge.WrittenMemory, Base64Text.Of(_salts.State));
        Json.Write(destination, _state);
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        if (state.IsEmpty)
        {
            (_state, _edge, _salts) = (new(), new(), new(default));
            return;
        }

        var read = json.Read<LedgerSnapshot>(state);
        if (read.Origin is null || Base64Text.ToDigest(read.Salts) is not { } salts)
            throw new FormatException("The state of the ledger cannot be read.");
        (_edge, _state, _salts) = (TreeEdge.Read(read.Edge.Span), read, new(salts));
        store?.Begin(read.Origin, read.SealedSize, _edge);
    }

    /// <summary>Appends a leaf that commits to a body.</summary>
    internal void Add(string kind, IReadOnlyList<string> fields, ReadOnlySpan<byte> body)
    {
        _salted.ResetWrittenCount();
        _salts.Next(_salted.GetSpan(Body.SaltLength));
        _salted.Advance(Body.SaltLength);
        _salted.Write(body);
        Append(kind, fields, _salted.WrittenSpan);
    }

    /// <summary>Returns a secret of 32 bytes that is equal on all cores, and that no salt or later state reveals.</summary>
    internal byte[] NextSecret()
    {
        var secret = new byte[2 * Body.SaltLength];
        _salts.Next(secret);
        _salts.Next(secret.AsSpan(Body.SaltLength));
        return secret;
    }

    /// <summary>Appends the leaf that erases the bodies of others; with a tenant, only those of its entries.</summary>
    internal void Erase(IEnumerable<long> indexes, string? tenant) =>
        Append(LeafKind.Erase, Leaf.FieldsOfErasure(indexes, tenant), []);

    /// <summary>Appends the leaf for the start or the end of a node's outage.</summary>
    internal void AddOutage(string tenant, string node, bool isDown) =>
        Append(LeafKind.Outage, Leaf.FieldsOf(tenant, node, isDown ? LeafKind.OutageBegan : LeafKind.OutageEnded), []);

    /// <summary>Appends the leaf for some redactions of one erasure.</summary>
    internal void Redact(long erasure, DomainTenant tenant, IEnumerable<Redaction> redactions)
    {
        var body = Encoding.ASCII.GetBytes(string.Concat(redactions.Select(one => one.Line)));
        Add(LeafKind.Redact, RedactLeaf.FieldsOf(erasure, _state.LastRedaction, tenant, body), body);
        _state.LastRedaction = Size - 1;
    }

    /// <summary>Puts a batch under the next seal.</summary>
    /// <param name="batch">The batch without its salt and channels.</param>
    /// <param name="commit">Returns the commitments of the salted batch.</param>
    internal void Add(SealedBatch batch, Func<SealedBatch, IEnumerable<SealedChannel>> commit)
    {
        var salt = new byte[Body.SaltLength];
        _salts.Next(salt);
        batch = batch with { Salt = salt };
        _state.Batches.Add((batch with { Channels = [.. commit(batch)] }).Line);
        _state.ClosesAt ??= _state.Time + BlockNanoseconds;
        if (_state.Batches.Count == BatchesMax) Close();
    }

    private void BeginEpoch()
    {
        var (record, previous) = (EpochRecord.Of(domain).ToBytes(), Origin);
        var continuation = FeedContinuation.PositionIn(domain);
        string[] skipped = continuation > position() ? [Invariant($"{continuation}")] : [];
        _state.Epoch = domain.Epoch;
        if (previous is null) _state.First = position() + 1;
        // A disaster recovery can drop leaves that were signed. Their indexes are used again, so the log needs a new identity.
        if (previous is null || domain.RestartState is not null)
        {
            var seed = Digest.Of([.. record, .. Encoding.ASCII.GetBytes(Invariant($"{domain.RestartState} {_state.Time}"))]);
            (_state.Origin, _state.SealedSize) = (Invariant($"massif/{domain.Name}/{seed.A:x16}"), 0);
            store?.Begin(_state.Origin, 0, _edge);
            if (previous is not null)
                Append(LeafKind.Restart, [previous, Invariant($"{Size}"), Base64Text.Of(_edge.ComputeRoot()), .. skipped], []);
        }

        Add(LeafKind.Epoch, [Invariant($"{domain.Epoch}")], record);
        if (continuation > position()) SkipTo(continuation);
    }

    // A seal says that it lists all batches at its positions, so none may cover those that a restore leaves to cold objects.
    private void SkipTo(ulong continuation)
    {
        Close();
        continueFeed(continuation);
        _state.First = continuation + 1;
    }

    private void Close()
    {
        var body = Encoding.ASCII.GetBytes(string.Concat(_state.Batches));
        Add(LeafKind.Seal, Seal.FieldsOf(_state.First, body), body);
        (_state.First, _state.SealedSize, _state.ClosesAt) = (position() + 1, Size, null);
        _state.Batches.Clear();
        _state.Early = _state.Early?.AfterSeal(_state.Time);
    }

    private void Append(string kind, IReadOnlyList<string> fields, ReadOnlySpan<byte> salted)
    {
        var leaf = new Leaf(kind, _state.Time, position(), fields, salted.IsEmpty ? null : Digest.Of(salted)).ToBytes();
        if (store?.NeedsBegin == true) store.Begin(Origin!, _state.SealedSize, _edge);
        store?.Add(Size, leaf, salted);
        _edge.Add(leaf);
        _state.ClosesAt ??= _state.Time + BlockNanoseconds;
    }
}

/// <summary>The state of the ledger, equal at all correct replicas. Times are agreed time in nanoseconds since 1970 UTC.</summary>
internal sealed class LedgerSnapshot
{
    public string? Origin { get; set; }

    public uint Epoch { get; set; }

    public long Time { get; set; }

    public long SealedSize { get; set; }

    public ulong First { get; set; } // The first position of the open block.

    public long? ClosesAt { get; set; } // Null while the open block is empty.

    public List<string> Batches { get; set; } = [];

    public ReadOnlyMemory<byte> Edge { get; set; } // Like the salts, only set for a snapshot.

    public string Salts { get; set; } = "";

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? LastRedaction { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public EarlySealAccount? Early { get; set; } // Null until a block has closed on request.
}
