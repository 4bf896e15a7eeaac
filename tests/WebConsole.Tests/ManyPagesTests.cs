using System.Globalization;
using System.Net;
using Massif.WebConsole.Access;
using Xunit.Abstractions;

namespace Massif.WebConsole.Tests;

/// <summary>As many open pages as a console may have. MASSIF_CONSOLE_PAGES sets their number; the output has the memory of each.</summary>
public sealed class ManyPagesTests(ITestOutputHelper output)
{
    private readonly int _pages = Environment.GetEnvironmentVariable("MASSIF_CONSOLE_PAGES") is { } setting
        ? int.Parse(setting, CultureInfo.InvariantCulture)
        : Tier.Cases(60);

    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public async Task A_full_console_says_so_and_those_who_are_in_notice_nothing()
    {
        await using var replicas = await TestReplicas.StartAsync();
        foreach (var replica in replicas.Replicas) replica.Lie = status => status with { VoteLog = "ok" };
        for (ulong seq = 1; seq <= 20; seq++) replicas.Deliver(seq, FakeReplica.Logins((long)seq * 100, 2));
        await using var console = await ConsoleServer.StartAsync(
            new(replicas.Options, new(OwnAddress.Value, 0), SignInKey.Create()) { PagesMax = _pages }, default);
        var cookies = new CookieContainer();
        using var http = new HttpClient(new SocketsHttpHandler { CookieContainer = cookies }) { Timeout = Wait.Hang };
        await http.GetStringAsync(console.SignInAddress);

        var pages = new List<PageConnection>();
        try
        {
            string[] some = ["/", "/alarms", "/search", "/topology"];
            pages.Add(await PageConnection.OpenAsync(http, new(console.Address, "/"), cookies));
            var before = GC.GetTotalMemory(forceFullCollection: true);
            while (pages.Count < _pages)
                pages.Add(await PageConnection.OpenAsync(http, new(console.Address, some[pages.Count % some.Length]), cookies));
            var each = (GC.GetTotalMemory(forceFullCollection: true) - before) / Math.Max(1, _pages - 1) / 1024;
            output.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"{_pages} pages, {each} KiB each with its client in the same process"));

            using (var refused = await http.GetAsync(console.Address))
            {
                Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
                Assert.Contains("Too many open pages", await refused.Content.ReadAsStringAsync(), StringComparison.Ordinal);
            }

            Assert.Equal("ok\n", await http.GetStringAsync(new Uri(console.Address, "/healthz")));
            Assert.All(pages, page => Assert.Null(page.Ended));

            await pages[^1].DisposeAsync();
            pages.RemoveAt(pages.Count - 1);
            await Wait.UntilAsync(async () =>
            {
                using var page = await http.GetAsync(console.Address);
                return page.IsSuccessStatusCode;
            }, () => "a place that became free was not given to anybody");
        }
        finally
        {
            foreach (var page in pages) await page.DisposeAsync();
        }
    }
}
