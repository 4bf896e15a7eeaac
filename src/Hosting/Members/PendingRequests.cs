using System.Text;
using Massif.Hosting.Clustering;

namespace Massif.Hosting.Members;

/// <summary>The requests that wait for a reply from a member. Their number and size are bounded. Thread-safe.</summary>
internal sealed class PendingRequests
{
    private const int RequestsMax = 4096, RoutedPerMemberMax = 64;
    private const long BytesMax = 96 * 1024 * 1024;
    private const int ErrorBytesMax = 1000;

    private readonly Lock _lock = new();
    private readonly Dictionary<ulong, Request> _requests = [];
    private readonly Dictionary<MemberView, int> _routed = [];
    private readonly Dictionary<string, long> _outcomes = [];
    private long _bytes;
    private int _turn;

    /// <summary>Gets the number of finished requests by outcome.</summary>
    public IReadOnlyDictionary<string, long> Outcomes
    {
        get
        {
            lock (_lock) return new Dictionary<string, long>(_outcomes);
        }
    }

    /// <summary>Returns the reply to a request that is not sent.</summary>
    public Task<MemberReply> Reject(string outcome, string error)
    {
        lock (_lock) _outcomes[outcome] = _outcomes.GetValueOrDefault(outcome) + 1;
        return Task.FromResult(new MemberReply("", default, error));
    }

    /// <summary>Sends a request, unless a limit is reached, and returns its reply.</summary>
    /// <param name="message">The request.</param>
    /// <param name="member">Its recipient; null if the router or Cluster Sharding chooses one.</param>
    /// <param name="send">Sends it.</param>
    /// <param name="isPreferred">Returns whether the router should prefer the member with an ID; null for no preference.</param>
    public Task<MemberReply> Start(
        WorkMessage message, MemberView? member, Action<WorkMessage> send, Func<string, bool>? isPreferred = null)
    {
        if (message.Body.Length > IMembers.MessageBytesMax) return Reject("too_large", "the request is too large for a member");
        var request = new Request(message.Kind, message.Body.Length) { Member = member, IsPreferred = isPreferred };
        lock (_lock)
        {
            if (_requests.Count >= RequestsMax || _bytes + request.Bytes > BytesMax || !_requests.TryAdd(message.Id, request))
                return Reject("busy", "too many requests are waiting for members");
            _bytes += request.Bytes;
            request.Timer = new(id => OnTimeout((ulong)id!), message.Id, message.Timeout, Timeout.InfiniteTimeSpan);
        }

        send(message);
        return request.Reply.Task;
    }

    /// <summary>Assigns a routed request to the candidate with the fewest requests. If there is none, the request fails.</summary>
    public MemberView? Assign(ulong id, IReadOnlyList<MemberView> candidates)
    {
        lock (_lock)
        {
            if (!_requests.TryGetValue(id, out var request)) return null;
            var preferred = candidates.Where(member => request.IsPreferred?.Invoke(member.Listed.Id) != false).ToList();
            if (preferred.Count > 0) candidates = preferred;
            var least = RoutedPerMemberMax;
            _turn = (_turn + 1) % Math.Max(1, candidates.Count); // Equally busy members take turns.
            for (var i = 0; i < candidates.Count; i++)
            {
                var member = candidates[(_turn + i) % candidates.Count];
                if (_routed.GetValueOrDefault(member) is var count && count < least) (request.Member, least) = (member, count);
            }

            if (request.Member is not null) _routed[request.Member] = least + 1;
            else if (candidates.Count > 0) Fail(id, "busy", "all members are busy");
            else Fail(id, "unavailable", "no member is available");
            return request.Member;
        }
    }

    /// <summary>Takes a reply. One that comes too late, or from another member than was asked, is ignored.</summary>
    public void OnReply(WorkMessage reply, MemberView from)
    {
        lock (_lock)
        {
            if (!_requests.TryGetValue(reply.Id, out var request) || (request.Member ?? from) != from) return;
            if (reply.Kind == WorkKind.Reply && request.Kind == WorkKind.Work) from.CountBatch();
            if (reply.Kind == WorkKind.Reply) Finish(reply.Id, "ok", new(from.Listed.Id, reply.Body));
            else Finish(reply.Id, "error", new(from.Listed.Id, default, TextOf(reply.Body.Span)));
        }
    }

    /// <summary>Fails the requests whose recipient cannot reply.</summary>
    /// <param name="isLost">Gets the recipient; null for a request to Cluster Sharding.</param>
    public void FailWhere(Func<MemberView?, bool> isLost)
    {
        lock (_lock)
        {
            var sent = _requests.Where(one => one.Value is not { Kind: WorkKind.Work, Member: null }); // The router assigns the others.
            foreach (var (id, request) in sent.Where(one => isLost(one.Value.Member)).ToList())
                Fail(id, "unavailable", $"{request.Who} became unavailable");
        }
    }

    private static string TextOf(ReadOnlySpan<byte> error) => Encoding.UTF8.GetString(error[..Math.Min(error.Length, ErrorBytesMax)]);

    private void OnTimeout(ulong id)
    {
        lock (_lock)
        {
            if (!_requests.TryGetValue(id, out var request)) return;
            var worker = request.Kind == WorkKind.Work ? request.Member : null;
            worker?.IsStalled = true;
            Finish(id, "timeout", new(worker?.Listed.Id ?? "", default, $"{request.Who} did not reply in time"));
        }
    }

    private void Fail(ulong id, string outcome, string error) => Finish(id, outcome, new("", default, error));

    private void Finish(ulong id, string outcome, MemberReply reply)
    {
        _requests.Remove(id, out var request);
        _bytes -= request!.Bytes;
        _outcomes[outcome] = _outcomes.GetValueOrDefault(outcome) + 1;
        if (request is { Kind: WorkKind.Work, Member: { } member } && --_routed[member] == 0) _routed.Remove(member);
        request.Timer!.Dispose();
        request.Reply.SetResult(reply);
    }

    private sealed record Request(WorkKind Kind, int Bytes)
    {
        public TaskCompletionSource<MemberReply> Reply { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public MemberView? Member { get; set; }

        public Func<string, bool>? IsPreferred { get; init; }

        public Timer? Timer { get; set; }

        public string Who => Member is null ? "a member" : $"member {Member.Listed.Id}";
    }
}
