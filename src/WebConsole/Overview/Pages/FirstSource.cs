using Massif.Admin;
using Massif.Client;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Overview.Pages;

/// <summary>Finds out, for all browsers, whether a domain has an event of a real source.</summary>
internal sealed class FirstSource(string? home)
{
    // The second part excludes the test events of "massif check".
    private const string Real = $"{OwnEvents.Others} and not process.name == massif";
    private const int PauseMilliseconds = 2_000;
    private long _due;

    /// <summary>Gets whether there is one; null while that is unknown.</summary>
    public bool? Exists { get; private set; }

    public List<SyslogTarget> TargetsIn(DomainDescription? domain) => domain is null ? [] : SyslogTarget.In(home, domain);

    public async Task CheckAsync(UserClient client)
    {
        var due = Volatile.Read(ref _due);
        if (Exists is true || Environment.TickCount64 < due || Interlocked.CompareExchange(ref _due, long.MaxValue, due) != due) return;
        var newest = new SearchRequest { Where = Real, Clock = SearchClock.Arrival, Limit = 1, NewestFirst = true };
        var answer = await client.SearchAsync(newest, default);
        if (answer.Json is { } page) Exists = EventFields.In(page).Count > 0;
        Volatile.Write(ref _due, Environment.TickCount64 + PauseMilliseconds);
    }
}
