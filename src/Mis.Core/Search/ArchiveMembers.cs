using Massif.Archive.Members;
using Massif.Hosting.Members;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Search;

/// <summary>Connects the archive of a core to its cluster.</summary>
internal sealed partial class ArchiveMembers(IMembers members, TimeProvider time, ILogger logger) : IArchiveMembers
{
    private const int WarningsMax = 16; // Different ones per pause.

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20); // Less than that of a search, whose error then names the member.
    private static readonly TimeSpan WarningPause = TimeSpan.FromMinutes(5);

    private readonly HashSet<string> _warned = [];
    private long _warnedSince = time.GetTimestamp();

    public IReadOnlyList<ArchiveMember> Listed =>
        [.. members.Listed.Select(one => new ArchiveMember(one.Id, one.IsAvailable, one.IsLeaving, one.Incarnation, one.IsFull))];

    public bool CanPlace => members.CanPlace;

    public async Task<(string Member, ReadOnlyMemory<byte> Reply)> PlaceAsync(ulong key, ReadOnlyMemory<byte> request)
    {
        // The caller goes on to read files, which must not happen on a thread of the cluster.
        var reply = await members.PlaceAsync(key, request, Timeout).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        return reply.Error is null ? (reply.Member, reply.Body) : throw new MemberException(reply.Member, reply.Error);
    }

    public async Task<ReadOnlyMemory<byte>> AskAsync(string member, ReadOnlyMemory<byte> request)
    {
        var reply = await members.AskAsync(member, request, Timeout).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        if (reply.Error is null) return reply.Body;
        throw new MemberException(reply.Error.StartsWith($"member {member} ", StringComparison.Ordinal) ? "" : member, reply.Error);
    }

    public void Warn(string problem)
    {
        lock (_warned)
        {
            if (time.GetElapsedTime(_warnedSince) >= WarningPause)
            {
                _warned.Clear();
                _warnedSince = time.GetTimestamp();
            }

            if (_warned.Count < WarningsMax && _warned.Add(problem)) LogProblem(logger, problem);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "archive: {Problem}")]
    private static partial void LogProblem(ILogger logger, string problem);
}
