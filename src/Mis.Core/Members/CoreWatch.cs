using Massif.Domain;
using Massif.Hosting.Members;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Members;

/// <summary>Says in the log of a member why its core does not ask it.</summary>
/// <remarks>
/// A core asks each of its members once in a second. One that it has removed hears nothing, so it has to connect by itself to learn whether
/// the core refuses it. The core learns from the same connection that this member still runs.
/// </remarks>
/// <param name="options">The settings of the member.</param>
/// <param name="system">Its connections.</param>
/// <param name="logger">Its log.</param>
/// <param name="time">The monotonic time.</param>
internal sealed partial class CoreWatch(MemberOptions options, MemberSystem system, ILogger logger, TimeProvider time)
{
    /// <summary>How long the core may say nothing before the member connects, and again after each attempt.</summary>
    public static readonly TimeSpan SilentAfter = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan AnswerWithin = TimeSpan.FromSeconds(3);

    private long _last = time.GetTimestamp(); // When the core said something, or the member tried to connect.
    private long? _metBefore; // How often it had met the core before its last attempt; null if it has heard from it since.
    private string? _told;

    /// <summary>The core has sent something.</summary>
    public void OnHeard()
    {
        (_last, _metBefore) = (time.GetTimestamp(), null);
        if (_told is not null) LogAsks(logger, options.Node.Id);
        _told = null;
    }

    /// <summary>Called once in a second.</summary>
    public void OnTick()
    {
        var silence = time.GetElapsedTime(_last);
        if (_metBefore is { } before && silence >= AnswerWithin) Tell(isRefused: system.Met(options.Node.Address) > before);
        if (silence < SilentAfter) return;
        (_last, _metBefore) = (time.GetTimestamp(), system.Met(options.Node.Address));
        system.Send(options.Node.Address, MatchMessages.OfReady(0, 0));
    }

    private void Tell(bool isRefused)
    {
        var (id, core) = (options.Id, options.Node);
        var news = isRefused
            ? $"{core.Id} rejects {id}: its {MemberList.FileName} does not have the key of {id}. If {id} was removed, stop it. Otherwise "
                + $"one of the two machines has old files"
            : $"{core.Id} does not respond at {core.Address}; {id} starts working as soon as it does";
        if (_told != news) LogSilent(logger, news);
        _told = news;
    }

    [LoggerMessage(Level = LogLevel.Warning, EventName = "core_silent", Message = "{News}")]
    private static partial void LogSilent(ILogger logger, string news);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Core} is using this member again")]
    private static partial void LogAsks(ILogger logger, string core);
}
