using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting.Members;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Members;

/// <summary>Keeps an actor system for the members of a core while it has a <c>members.yaml</c>.</summary>
/// <remarks>Also when the file names none any more: a member that was removed is refused, and people learn that it still runs.</remarks>
internal sealed partial class MemberWatch(string file, NodeIdentity identity, MatchByMembers matches, ILogger logger)
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);

    /// <summary>Runs until cancelled. While the file has mistakes, the core works alone; the log has them.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        while (!cancel.IsCancellationRequested)
        {
            var written = File.GetLastWriteTimeUtc(file);
            var errors = new ConfigErrors();
            var list = File.Exists(file) ? MemberList.Load(file, errors) : null;
            foreach (var error in errors.Items) LogMistake(logger, error.ToString());
            if (list is not null) await HaveAsync(list, written, cancel);
            else await ChangeAsync(written, identity.Certificate, cancel);
        }
    }

    private async Task HaveAsync(MemberList list, DateTime written, CancellationToken cancel)
    {
        var certificate = identity.Certificate;
        try
        {
            await using var members = MemberSystem.Start(
                list.Listen,
                certificate,
                list.Members,
                system => new MatchLeader(system, matches, list.Members, TimeProvider.System),
                logger: logger);
            LogMembers(logger, list.Members.Count);
            await ChangeAsync(written, certificate, cancel);
        }
        finally // After the end of the leader, which sets both.
        {
            matches.Ready = null;
            matches.Members = [];
        }
    }

    // Also when the certificate was renewed: connections keep the one with which the system began.
    private async Task ChangeAsync(DateTime written, object certificate, CancellationToken cancel)
    {
        while (File.GetLastWriteTimeUtc(file) == written && identity.Certificate == certificate)
        {
            await Task.Delay(LookEvery, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (cancel.IsCancellationRequested) return;
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Count} members are configured for correlation")]
    private static partial void LogMembers(ILogger logger, int count);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Mistake}; the members are not used")]
    private static partial void LogMistake(ILogger logger, string mistake);
}
