namespace Massif.Integration.Tests.BadDays;

[Trait(Tier.Name, Tier.System)]
public sealed class RefusedSenderTests
{
    [Fact]
    public async Task Whom_an_edge_refused_is_in_its_log_with_the_address()
    {
        await using var domain = new LiveDomain();
        domain.Edit("edge1", "allowed_senders: [127.0.0.0/8, \"::1\"]", "allowed_senders: [192.0.2.0/24]");
        var edge = domain.StartProcess("edge1");
        await SaysAsync(" runs as process ");
        await Senders.SendDatagramAsync(domain.Listener("syslog-udp"), "<13>hello");
        await SaysAsync("listener syslog-udp rejected senders that are not in its allowed_senders: 127.0.0.1 (1) event=refused ");
        await Assert.ThrowsAnyAsync<IOException>(
            () => Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("hello", 100_000)));
        await SaysAsync("listener syslog-tcp rejected senders that are not in its allowed_senders: 127.0.0.1 (1) event=refused ");

        Task SaysAsync(string text) => Wait.UntilAsync(
            async () => File.Exists(edge.LogFile) && (await File.ReadAllTextAsync(edge.LogFile)).Contains(text, StringComparison.Ordinal),
            () => $"not said: {text}. {edge.LastWords()}");
    }
}
