using System.Net;
using System.Text;
using Massif.Archive;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.WebConsole.Access;
using Massif.WebConsole.SignIn;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using NSec.Cryptography;

namespace Massif.WebConsole.Tests;

/// <summary>A console for a team, and replicas that judge its decisions.</summary>
internal sealed class TestTeam : IAsyncDisposable
{
    public const string Password = "correct horse battery";

    // Argon2id is slow on purpose, so the users who are only signed in share one hash.
    private static readonly Lazy<string> PasswordHash = new(() => Passwords.Hash(Password));

    private readonly Key _consoleKey = NSec.Cryptography.Key.Create(SignatureAlgorithm.Ed25519);
    private readonly Key _operatorKey = NSec.Cryptography.Key.Create(SignatureAlgorithm.Ed25519);
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("massif-team-");
    private DomainDescription _domain = null!;
    private OpenIdProvider? _openId;
    private ServerCertificate? _certificate;
    private ulong _reports;
    private int _pagesMax;
    private IReadOnlyList<ConsoleOptions> _otherDomains = [];

    public TestReplicas Replicas { get; private set; } = null!;

    public FakeOrder Order { get; private set; } = null!;

    public ConsoleServer Console { get; private set; } = null!;

    public SigningKey Key => new(_domain, "console1", _consoleKey);

    public Key OperatorKey => _operatorKey;

    public string Files => _directory.FullName;

    /// <summary>Gets the clock of the console.</summary>
    public AdvancedClock Clock { get; } = new();

    public static async Task<TestTeam> StartAsync(
        OpenIdProvider? openId = null, bool isEncrypted = false, EventArchive? archive = null, int pagesMax = 1_000,
        int level = FeatureLevels.Newest, ApprovalRules? approvals = null, string name = "test",
        IReadOnlyList<ConsoleOptions>? otherDomains = null)
    {
        // The cores report the newest level, so they have to read searches at it.
        var replicas = await TestReplicas.StartAsync(archive: archive, isNewest: archive is not null, name: name);
        var team = new TestTeam { Replicas = replicas, _openId = openId, _pagesMax = pagesMax, _otherDomains = otherDomains ?? [] };
        team._domain = team.Replicas.Domain.At(
            level,
            approvals ?? ApprovalRules.None,
            new("operator", OperatorRole.Admin, team._operatorKey.PublicKey),
            new("console1", OperatorRole.Console, team._consoleKey.PublicKey));
        team.Order = new(team._domain);
        foreach (var replica in team.Replicas.Replicas)
        {
            replica.Order = team.Order;
            replica.Lie = status => status with { VoteLog = "ok", Outputs = [.. team.OutputsNow()] };
        }

        if (isEncrypted) team._certificate = ServerCertificate.Own(team.Files, ["console.example.org"], DateTimeOffset.UtcNow);
        await team.StartConsoleAsync(0);
        return team;
    }

    /// <summary>Ends the console and starts it again with the same files, and perhaps with another provider.</summary>
    public async Task RestartAsync(OpenIdProvider? openId = null, Action? whileStopped = null)
    {
        _openId = openId ?? _openId;
        await Console.DisposeAsync();
        whileStopped?.Invoke();
        await StartConsoleAsync(Console.Address.Port);
    }

    /// <summary>Decides as an operator at the command line.</summary>
    public void Decide(string kind, string text)
    {
        // A list counts only if it was signed in a later second. Those of the console are signed now.
        var (now, next) = (DateTimeOffset.UtcNow, DateTimeOffset.FromUnixTimeSeconds(Order.PeopleNow.Version + 1));
        var time = kind != DecisionKind.People ? now : next > now.AddMinutes(-5) ? next : now.AddMinutes(-5);
        Assert.Null(Order.Decide(SignedText.Sign(_domain, kind, "operator", _operatorKey, time, text).ToBytes()));
    }

    /// <summary>Gives a user a role at the command line, or removes the user. The console learns it by itself.</summary>
    public void SetRole(string name, PersonRole? role) =>
        Decide(DecisionKind.People, role is { } next ? Order.PeopleNow.With(new(name, next)) : Order.PeopleNow.Without(name));

    /// <summary>Restarts the console in the domain at the newest feature level, whose cores have the same users.</summary>
    public Task UpgradeAsync() => RestartAsync(whileStopped: () =>
    {
        var users = Order.PeopleNow;
        Order = new(_domain = Replicas.Domain.With([.. _domain.Operators]));
        Order.Query(state => state.People).Restore([.. BitConverter.GetBytes(users.Version), .. Encoding.UTF8.GetBytes(users.Text)]);
        foreach (var replica in Replicas.Replicas) replica.Order = Order;
    });

    /// <summary>The edge says what became of the last command, or answers it.</summary>
    public void Report(CommandOutcome outcome, string detail = "")
    {
        var command = Order.CommandsAfter(0).Commands.Select(one => CommandRecord.FromJson(Encoding.UTF8.GetString(one.Span))!).Last();
        var draft = new EventDraft();
        draft.Reset("a report"u8.ToArray());
        (draft.TimeObserved, draft.Dataset, draft.Action, draft.Parser) = (1, Datasets.Massif, EventActions.Command, EventParser.Internal);
        new CommandReport(command.Id, YamlMap.Word(outcome), detail, default).AddTo(draft);
        var builder = new BatchBuilder();
        Assert.True(builder.TryAdd(draft));
        var payload = builder.Build();
        var instance = new InstanceId(_domain.Epoch, new(_domain.Edges[0].Index.Value, StreamClass.Bulk), 7, ++_reports);
        Order.Apply(new(instance, 0, payload.Length, payload.Length, Digest.Of(payload), 0, 0, Guid.Empty), payload);
    }

    /// <summary>Gives a person a role, and waits until the console knows it. Returns a link for the person.</summary>
    public async Task<Uri> AddAsync(string name, PersonRole role)
    {
        await GiveRoleAsync(name, role);
        return TeamLinks.Make(Files, name).Link!;
    }

    /// <summary>Returns a browser without a session.</summary>
    public HttpClient NewBrowser() => NewBrowser(new());

    /// <summary>Returns the browser of a new person who has a password and is signed in.</summary>
    public async Task<HttpClient> SignInAsync(string name, PersonRole role) => NewBrowser(await BeginSessionAsync(name, role));

    /// <summary>Opens a page as a new person who has a password and is signed in.</summary>
    public async Task<OpenPage> OpenAsync(string name, PersonRole role, string path)
    {
        var caughtUp = Console.CatchUpAsync();
        var session = (await BeginSessionAsync(name, role)).GetAllCookies().Single();
        var open = await TestBrowser.OpenAsync(Console.Address);
        await open.Page.Context.AddCookiesAsync(
        [
            new()
            {
                Name = session.Name,
                Value = session.Value,
                Url = Console.Address.AbsoluteUri,
                HttpOnly = true,
                SameSite = SameSiteAttribute.Strict,
            },
        ]);
        await caughtUp;
        await open.Page.GotoAsync(path);
        await open.Page.GetByLabel($"{name}, your account").WaitForAsync();
        return open;
    }

    /// <summary>Waits for the sign-in page, and sends its form.</summary>
    public static async Task EnterPasswordAsync(IPage page, string name)
    {
        await page.GetByLabel("Password", new() { Exact = true }).FillAsync(Password);
        await page.GetByLabel("Name").FillAsync(name);
        await page.WaitForLoadStateAsync(); // A script sends the form.
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
    }

    public static string KeyOf(Uri link) => link.Query["?key=".Length..];

    public async ValueTask DisposeAsync()
    {
        await Console.DisposeAsync();
        await Replicas.DisposeAsync();
        _consoleKey.Dispose();
        _operatorKey.Dispose();
        _directory.Delete(recursive: true);
    }

    private async Task GiveRoleAsync(string name, PersonRole role)
    {
        SetRole(name, role);
        await Console.Services.GetRequiredService<PeopleWatch>().AskAsync(default);
    }

    /// <summary>Does what joining with a password does. The tests of signing in use the routes and pages instead.</summary>
    public async Task<CookieContainer> BeginSessionAsync(string name, PersonRole role)
    {
        await GiveRoleAsync(name, role);
        var added = Console.Services.GetRequiredService<PeopleWatch>().Now!.VersionsOf(name).Added;
        Console.Services.GetRequiredService<AccountStore>()
            .Change(name, account => account with { Password = PasswordHash.Value, Added = added });
        var context = new DefaultHttpContext
        {
            Request = { Scheme = Console.Address.Scheme },
            Connection = { RemoteIpAddress = IPAddress.Loopback, LocalPort = Console.Address.Port },
        };
        Console.Services.GetRequiredService<SessionCookie>().Begin(context, name);
        var cookies = new CookieContainer();
        cookies.SetCookies(Console.Address, context.Response.Headers.SetCookie.ToString());
        return cookies;
    }

    public HttpClient NewBrowser(CookieContainer cookies) => new(new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
        UseProxy = false,
        CookieContainer = cookies,
        SslOptions = new() { RemoteCertificateValidationCallback = (_, shown, _, _) => shown?.Subject == "CN=Massif console" },
    })
    {
        BaseAddress = Console.Address,
    };

    // Browsers offer passkeys for localhost, which is this address only.
    private async Task StartConsoleAsync(int port) => Console = await ConsoleServer.StartAsync(
        new(Replicas.Options, new(IPAddress.Loopback, port), SignIn: null)
        {
            PollPause = ConsolePolls.Interval,
            Key = Key,
            Time = Clock,
            PagesMax = _pagesMax,
            OtherDomains = _otherDomains,
            Team = new(Files, _certificate, _openId) { HostName = "localhost" },
        },
        default);

    /// <summary>The clock of the machine, which can be put forward.</summary>
    internal sealed class AdvancedClock : TimeProvider
    {
        public TimeSpan By { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + By;
    }

    private IEnumerable<OutputReport> OutputsNow() => OutputList.Parse("outputs", Order.Outputs, new())!.Outputs
        .Select(one => new OutputReport(one.Name, one.Gateway, 0, 0, 7, 2, null) { Paused = one.Paused, GatewayIsLinked = true });
}
