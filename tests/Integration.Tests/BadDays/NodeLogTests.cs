using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace Massif.Integration.Tests.BadDays;

/// <summary>What a node says to the person who started it.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class NodeLogTests
{
    [Fact]
    public async Task A_node_says_one_line_about_its_memory_and_in_words_why_it_refused_somebody()
    {
        await using var domain = new LiveDomain();
        var core = domain.StartProcess("core1");
        await SaysAsync("core core1 of domain ");
        using (var stranger = new TcpClient())
        {
            await stranger.ConnectAsync(domain["core1"].BusListen!);
            await stranger.GetStream().WriteAsync("GET / HTTP/1.1\r\n\r\n"u8.ToArray());
            await SaysAsync(" rejected: the handshake failed (");
        }

        Assert.Matches(@"memory: upper bound is \S+ MiB", Assert.Single(Regex.Matches(Said(), "(?m)^.*memory: .*$")).Value);

        string Said() => File.Exists(core.LogFile) ? File.ReadAllText(core.LogFile) : "";

        Task SaysAsync(string text) => Wait.UntilAsync(
            () => Task.FromResult(Said().Contains(text, StringComparison.Ordinal)), () => $"not said: {text}. {core.LastWords()}");
    }
}
