using System.Buffers;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;
using Massif.Telemetry;

namespace Massif.Replicated.Posts;

/// <summary>Receives the posts of one topic. A sender can repeat a post in a later epoch, so a repeat must be harmless.</summary>
public interface IPostHandler
{
    /// <summary>Gets the topic.</summary>
    string Topic { get; }

    /// <summary>Returns why a post is rejected in the current state, or null. Changes nothing.</summary>
    /// <param name="post">The post.</param>
    /// <param name="time">Nanoseconds since 1970 UTC: the local time on admission, and the agreed time in the order.</param>
    Rejection? Check(Post post, long time);

    /// <summary>Applies a post that <see cref="Check"/> has just accepted.</summary>
    void Apply(Post post, long time);
}

/// <summary>Passes each ordered <see cref="Post"/> to its handler, once and within the sender's rate limit.</summary>
public sealed class PostBoard(DomainDescription domain, IReadOnlyList<IPostHandler> handlers, Counters counters)
    : StoredState("posts", Format, domain.FeatureLevel), IOrderedApplication
{
    /// <summary>How many posts of one topic an idle sender can make at once. It gains five more each second.</summary>
    public const int Burst = 300;

    private const long Cost = 200_000_000;

    private static readonly StateFormat Format = new StateFormat(Level2Json.WithNulls)
        .With<PostAccount>("epoch sender topic last full_at rejected");

    private static readonly Rejection Unknown = new(RejectionCodes.Invalid, "it is not a post of a core or warden on a known topic");

    private List<PostAccount> _accounts = [];

    /// <summary>Returns why a verified claim would be rejected in the current state, or null. Changes nothing.</summary>
    public Rejection? Admit(SignedText claim, long time)
    {
        if (Post.Read(claim, domain) is not { } post || HandlerOf(post) is not { } handler) return Unknown;
        var account = AccountOf(claim, post);
        return claim.Time.UtcTicks == account.Rejected
            ? handler.Check(post, time) ?? Screen(claim, account, time) // Its sender is waiting for the reason.
            : Screen(claim, account, time) ?? handler.Check(post, time);
    }

    /// <inheritdoc />
    public void Decide(SignedText decision, long time)
    {
        if (decision.Kind != Post.Kind || (domain.TenantOf(decision)?.Number ?? 0) != domain.Tenant.Number) return;
        if (Deliver(decision, time) is { } rejection)
            counters.Of($"massif_posts_rejected_total{{reason=\"{rejection.Code}\"}}").Add();
    }

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (_accounts.Count > 0) Json.Write(destination, _accounts);
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json) =>
        _accounts = state.IsEmpty ? [] : json.Read<List<PostAccount>>(state);

    private static Rejection? Screen(SignedText claim, PostAccount account, long time)
    {
        if (claim.Time.UtcTicks == account.Last) return new(RejectionCodes.Recorded, "the post has been applied");
        if (claim.Time.UtcTicks < account.Last) return new(RejectionCodes.Superseded, "a later post has been applied; check the clocks");
        if (claim.Time.UtcTicks <= account.Rejected) return new(RejectionCodes.Superseded, "this post or a later one has been rejected");
        if (claim.IsAhead(time)) return new(RejectionCodes.Expired, "the post is dated in the future; check the clocks");
        return account.FullAt - time >= Burst * Cost ? new(RejectionCodes.Busy, "too many posts") : null;
    }

    private Rejection? Deliver(SignedText claim, long time)
    {
        if (Post.Read(claim, domain) is not { } post || HandlerOf(post) is not { } handler) return Unknown;
        var account = AccountOf(claim, post);
        if (Screen(claim, account, time) is { } screened) return screened;
        // Posts of earlier epochs no longer verify, and what a sender did with its old key must not limit its new one.
        _accounts.RemoveAll(other => other == account || other.Epoch != domain.Epoch);
        account = account with { FullAt = Math.Max(account.FullAt, time) + Cost };
        if (handler.Check(post, time) is { } rejection)
        {
            // A leader can collect the posts that cores did not admit. Voiding the old ones keeps their cost below a burst.
            // That happens only in a flood, because it also blocks a sender whose clock is slow.
            var isFlood = account.FullAt - time > Burst / 4 * Cost;
            var stale = isFlood ? DateTime.UnixEpoch.Ticks + ((time - (Burst / 2 * Cost)) / 100) : 0;
            _accounts.Add(account with { Rejected = Math.Max(claim.Time.UtcTicks, stale) });
            return rejection;
        }

        _accounts.Add(account with { Last = claim.Time.UtcTicks });
        handler.Apply(post, time);
        return null;
    }

    private IPostHandler? HandlerOf(Post post) =>
        handlers.FirstOrDefault(handler => handler.Topic == post.Topic && post.Tenant == domain.Tenant.Name);

    private PostAccount AccountOf(SignedText claim, Post post) =>
        _accounts.Find(known => (known.Epoch, known.Sender, known.Topic) == (domain.Epoch, claim.Operator, post.Topic))
        ?? new(domain.Epoch, claim.Operator, post.Topic, 0, 0);
}

/// <summary>The time of a sender's last post on a topic, in ticks, and the agreed time at which its token bucket is full again.</summary>
/// <remarks>Posts that are dated up to <c>Rejected</c>, in ticks, are neither checked nor charged in the order.</remarks>
internal sealed record PostAccount(uint Epoch, string Sender, string Topic, long Last, long FullAt, long Rejected = 0);
