using System.Net;
using Massif.WebConsole.SignIn;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.Time.Testing;

namespace Massif.WebConsole.Tests;

/// <summary>Passwords, sessions and links, with a clock of the test.</summary>
public sealed class AccountTests : IDisposable
{
    private static readonly IPAddress Office = IPAddress.Parse("192.0.2.1");
    private readonly DirectoryInfo _files = Directory.CreateTempSubdirectory("massif-accounts-");
    private readonly FakeTimeProvider _time = new(new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero));

    public void Dispose() => _files.Delete(recursive: true);

    [Fact]
    public void A_hash_fits_one_password_only_and_shows_nothing_of_it()
    {
        var hash = Passwords.Hash("correct horse battery");
        Assert.StartsWith("$argon2id$v=19$m=65536,t=3,p=1$", hash, StringComparison.Ordinal);
        Assert.NotEqual(hash, Passwords.Hash("correct horse battery"));
        Assert.True(Passwords.Is("correct horse battery", hash));
        Assert.False(Passwords.Is("correct horse battery ", hash));
        Assert.False(Passwords.Is("correct horse battery", null));
    }

    [Theory]
    [InlineData("short", true)]
    [InlineData("aaaaaaaaaaaaaaaa", true)]
    [InlineData("Alice-and-friends", true)]
    [InlineData("four words are good", false)]
    public void Weak_passwords_are_refused(string password, bool isWeak) =>
        Assert.Equal(isWeak, Passwords.ErrorIn(password, "alice") is not null);

    [Fact]
    public void Wrong_passwords_are_forgotten_after_a_quarter_of_an_hour()
    {
        var wrong = new WrongPasswords(_time);
        for (var i = 0; i < WrongPasswords.AccountMax; i++) Assert.Null(wrong.Begin("alice", Office));
        Assert.Equal(_time.GetUtcNow() + WrongPasswords.Kept, wrong.Begin("alice", IPAddress.Parse("198.51.100.7")));
        Assert.Null(wrong.Begin("bob", Office));
        _time.Advance(WrongPasswords.Kept);
        Assert.Null(wrong.Begin("alice", Office));
    }

    [Fact]
    public void One_address_cannot_try_many_accounts()
    {
        var wrong = new WrongPasswords(_time);
        for (var i = 0; i < WrongPasswords.AddressMax; i++) Assert.Null(wrong.Begin($"person{i}", IPAddress.Parse($"2001:db8::{i + 1}")));
        Assert.NotNull(wrong.Begin("alice", IPAddress.Parse("2001:db8::ffff")));
        Assert.Null(wrong.Begin("alice", IPAddress.Parse("2001:db8:0:1::1")));
    }

    [Fact]
    public void People_who_know_their_password_never_reach_the_limit()
    {
        var wrong = new WrongPasswords(_time);
        for (var i = 0; i < 2 * WrongPasswords.AddressMax; i++)
        {
            Assert.Null(wrong.Begin("alice", Office));
            wrong.WasRight("alice", Office);
        }
    }

    [Fact]
    public void A_session_ends_after_its_time_even_while_a_page_is_open()
    {
        using var sessions = new Sessions(_files.FullName, _time, Assert.Fail);
        var secret = sessions.Begin("alice", "Firefox", "192.0.2.1");
        var open = sessions.Find(secret)!;
        _time.Advance(Sessions.Length - TimeSpan.FromSeconds(1));
        Assert.Same(open, sessions.Find(secret));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.True(open.Ended.IsCancellationRequested);
        Assert.Null(sessions.Find(secret));
        using var later = new Sessions(_files.FullName, _time, Assert.Fail);
        Assert.Empty(later.Of("alice"));
    }

    /// <summary>What lets people in later can be added soon after that only, also if a provider knew the person for longer.</summary>
    [Fact]
    public void A_session_is_fresh_for_ten_minutes()
    {
        using var sessions = new Sessions(_files.FullName, _time, Assert.Fail);
        var session = sessions.Find(sessions.Begin("alice", "Firefox", "192.0.2.1"))!;
        Assert.False(sessions.IsFresh(sessions.Find(sessions.Begin("bob", "Firefox", "192.0.2.1", DateTimeOffset.MinValue))!));
        _time.Advance(Sessions.Fresh - TimeSpan.FromSeconds(1));
        Assert.True(sessions.IsFresh(session));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.False(sessions.IsFresh(session));
    }

    [Fact]
    public void A_link_ends_after_its_time_and_when_there_is_a_newer_one()
    {
        var links = new OneTimeLinks(_files.FullName, _time);
        var (first, other) = (links.Make("alice"), links.Make("bob"));
        var second = links.Make("alice");
        Assert.Null(links.Find(first));
        Assert.Equal("alice", links.Find(second)?.Person);
        _time.Advance(OneTimeLinks.Kept);
        Assert.Null(links.Find(second));
        Assert.Null(links.Take(other));
    }

    [Fact]
    public void A_link_comes_back_if_nothing_came_of_it()
    {
        var links = new OneTimeLinks(_files.FullName, _time);
        var secret = links.Make("alice");
        using (links.Take(secret)) Assert.Null(links.Take(secret));
        using (var taken = links.Take(secret)) taken!.Use();
        Assert.Null(links.Take(secret));
    }

    [Fact]
    public void The_answer_of_a_device_counts_once_and_for_a_question_of_this_console()
    {
        var states = new PasskeyStates(new EphemeralDataProtectionProvider(), _time);
        var question = states.Keep("{}", "a challenge");
        Assert.Equal("a challenge", states.Read(question.State));
        Assert.True(states.Use(question.State));
        Assert.False(states.Use(question.State));
        Assert.Null(new PasskeyStates(new EphemeralDataProtectionProvider(), _time).Read(question.State));
    }

    [Theory]
    [InlineData("/alarms?severity=high", "/alarms?severity=high")]
    [InlineData("//example.org", "/")]
    [InlineData("/\\example.org", "/")]
    [InlineData("/\t/example.org", "/")]
    [InlineData("javascript:alert(1)", "/")]
    [InlineData("https://example.org", "/")]
    [InlineData("/alarms/0a1b?x=%2e%2e#top", "/alarms/0a1b?x=%2e%2e#top")]
    [InlineData("/x/../sign-in", "/")]
    [InlineData("/x/%2e%2e/sign-in", "/")]
    [InlineData("/x/.%252E/sign-in", "/")]
    [InlineData(null, "/")]
    public void Signing_in_leads_to_pages_of_the_console_only(string? wanted, string next) => Assert.Equal(next, LocalPath.Of(wanted));
}
