using System.Buffers;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Replicated.Posts;

namespace Massif.Replicated.Losses;

/// <summary>The losses of history that administrators have accepted.</summary>
/// <remarks>
/// A write-off ends when all but f cores can read its range again, so that it does not accept a second loss. Each core posts
/// the keys of those that it can read, separated by spaces. The f + 1 cores that reported the loss outvote those that missed it.
/// </remarks>
public sealed class AgreedWriteOffs(DomainDescription domain)
    : StoredState("write-offs", Format, domain.FeatureLevel), IOrderedApplication, IPostHandler
{
    /// <summary>The topic of the posts.</summary>
    public const string PostTopic = "write-offs";

    /// <summary>The longest post in characters. Further keys follow when these write-offs have ended.</summary>
    public const int MaxPostLength = 16 * 1024;

    private static readonly StateFormat Format = new StateFormat()
        .With<State>("list reports")
        .With<Report>("epoch core readable")
        .With<WriteOffsResponse>("write_offs version")
        .With<WriteOff>("loss reason by time number")
        .With<HistoryLoss>("channel first last since until events tenant");

    private static readonly State Initial = new(new([], 0), []);

    private State _state = Initial;

    /// <summary>Gets the write-offs. A change replaces this object.</summary>
    public WriteOffsResponse Current
    {
        get => _state.List;
        internal set => _state = _state with { List = value };
    }

    /// <inheritdoc />
    public string Topic => PostTopic;

    /// <summary>Returns the name of a write-off in a post. A later one for the same range has another name.</summary>
    public static string KeyOf(WriteOff one) =>
        FormattableString.Invariant($"{one.Number}:{one.Loss.Channel}:{one.Loss.First}:{one.Loss.Last}")
        + (one.Loss.Tenant is { } tenant ? $":{tenant}" : "");

    /// <summary>Returns the keys of write-offs that a core has last posted in this epoch.</summary>
    public IReadOnlyList<string> ReadableOn(string core) =>
        _state.Reports.FirstOrDefault(report => report.Core == core && report.Epoch == domain.Epoch)?.Readable ?? [];

    /// <inheritdoc />
    public Rejection? Check(Post post, long time)
    {
        if (post.IsFromWarden || post.Node.Role != NodeRole.Core)
            return new(RejectionCodes.Forbidden, "only a core can report what it can read");
        return post.Body.Length > MaxPostLength ? Rejection.Invalid("the post names too many write-offs") : null;
    }

    /// <inheritdoc />
    public void Apply(Post post, long time)
    {
        var posted = post.Body.Split(' ').ToHashSet();
        var readable = Current.WriteOffs.Where(one => one.Loss.Last > 0).Select(KeyOf).Where(posted.Contains).Distinct().ToList();
        var reports = _state.Reports.Where(report => report.Epoch == domain.Epoch && report.Core != post.Node.Id).ToList();
        if (readable.Count > 0) reports.Add(new(domain.Epoch, post.Node.Id, readable));

        var needed = domain.Quorums.Replicas - domain.Quorums.Faults;
        var ended = reports.SelectMany(report => report.Readable).CountBy(key => key)
            .Where(votes => votes.Value >= needed).Select(votes => votes.Key).ToHashSet();
        var remaining = Current.WriteOffs.Where(one => !ended.Contains(KeyOf(one))).ToList();
        var list = remaining.Count == Current.WriteOffs.Count ? Current : new(remaining, Current.Version + 1);
        _state = new(list, reports);
    }

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (Current.Version > 0) destination.Write(Json.ToCachedBytes(_state));
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json) =>
        _state = state.IsEmpty ? Initial : json.ReadCached<State>(state);

    private sealed record State(WriteOffsResponse List, IReadOnlyList<Report> Reports);

    private sealed record Report(uint Epoch, string Core, IReadOnlyList<string> Readable);
}
