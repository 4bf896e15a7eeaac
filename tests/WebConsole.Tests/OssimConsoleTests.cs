using System.Net;
using Massif.Domain;

namespace Massif.WebConsole.Tests;

/// <summary>The console does not have the vulnerability that MASSIF D5.1.1, appendix A, found in OSSIM's.</summary>
public sealed class OssimConsoleTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)] // The control: the proxy does see the secrets of a loopback console without TLS.
    public async Task SVu01_A_sign_in_cannot_be_read_on_the_network_and_its_cookie_ends_with_the_session(bool isEncrypted)
    {
        await using var team = await TestTeam.StartAsync(isEncrypted: isEncrypted);
        using var joined = await team.SignInAsync("bob", PersonRole.Viewer);
        await using var proxy = new RecordingProxy(new(IPAddress.Loopback, team.Console.Address.Port));
        using var browser = team.NewBrowser();
        browser.BaseAddress = new($"{team.Console.Address.Scheme}://{proxy.Address}");
        browser.DefaultRequestHeaders.Host = team.Console.Address.Authority;
        using var signIn = await browser.PostAsJsonAsync("/sign-in/password", new { name = "bob", password = TestTeam.Password });
        var cookie = signIn.EnsureSuccessStatusCode().Headers.GetValues("Set-Cookie").First().Split(';')[0];
        Assert.Equal((!isEncrypted, !isEncrypted), (proxy.Saw(TestTeam.Password), proxy.Saw(cookie)));

        Assert.True(await AcceptsAsync(HttpMethod.Get, "/session"));
        Assert.True(await AcceptsAsync(HttpMethod.Post, "/sign-out"));
        Assert.False(await AcceptsAsync(HttpMethod.Get, "/session"));

        async Task<bool> AcceptsAsync(HttpMethod method, string path)
        {
            using var other = team.NewBrowser();
            using var request = new HttpRequestMessage(method, path) { Headers = { { "Cookie", cookie } } };
            using var response = await other.SendAsync(request);
            return response.IsSuccessStatusCode;
        }
    }
}
