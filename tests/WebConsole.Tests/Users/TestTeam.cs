using System.Net;
using System.Net.Http.Json;
using System.Text;
using Massif.Archive;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.WebConsole.Access;
using Massif.WebConsole.SignIn;
using Microsoft.Playwright;
using NSec.Cryptography;

namespace Massif.WebConsole.Tests;

/// <summary>A console for a team, and replicas that judge its decisions.</summary>
internal sealed class TestTeam : IAsyncDisposable
{
    public const string Password = "correct horse battery";

    private readonly Key _consoleKey = NSec.Cryptography.Key.Create(SignatureAlgorithm.Ed25519);
    private readonly Key _operatorKey = NSec.Cryptography.Key.Create(SignatureAlgorithm.Ed25519);
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("massif-team-");
    private DomainDescription _domain = null!;
    private OpenIdProvider? _openId;
    private ServerCertificate? _certificate;
    private ulong _reports;
    private int _pagesMax;

    public TestReplicas Replicas { get; private set; } = null!;

    public FakeOrder Order { get; private set; } = null!;

    public ConsoleServer Console { get; private set; } = null!;

    public SigningKey Key => new(_domain, "console1", _consoleKey);

    public Key OperatorKey => _operatorKey;

    public string Files => _directory.FullName;

    /// <summary>Gets the clock of the console.</summary>
    public AdvancedClock Clock { get; } = new();

    public static async Task<TestTeam> StartAsync(
        OpenIdProvider? openId = null, bool isEncrypted = false, EventArchive? archive = null, int pagesMax = 1_000)
    {
        var team = new TestTeam { Replicas = await TestReplicas.StartAsync(archive: archive), _openId = openId, _pagesMax = pagesMax };
        team._domain = team.Replicas.Domain.With(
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
    public async Task RestartAsync(OpenIdProvider? openId = null)
    {
        _openId = openId ?? _openId;
        await Console.DisposeAsync();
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
        Decide(DecisionKind.People, PeopleList.Parse("people", Order.People, new())!.With(new(name, role)));
        await Wait.UntilAsync(() => TeamLinks.Make(Files, name).Link is not null);
        return TeamLinks.Make(Files, name).Link!;
    }

    /// <summary>Returns a browser without a session.</summary>
    public HttpClient NewBrowser() => new(new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
        UseProxy = false,
        SslOptions = new() { RemoteCertificateValidationCallback = (_, shown, _, _) => shown?.Subject == "CN=Massif console" },
    })
    {
        BaseAddress = Console.Address,
    };

    /// <summary>Returns the browser of a new person who has a password and is signed in.</summary>
    public async Task<HttpClient> SignInAsync(string name, PersonRole role)
    {
        var browser = NewBrowser();
        var key = KeyOf(await AddAsync(name, role));
        using var answer = await browser.PostAsJsonAsync("/join/password", new { key, password = Password });
        Assert.Equal(HttpStatusCode.NoContent, answer.StatusCode);
        return browser;
    }

    /// <summary>Opens a page as a new person who has signed in with a password.</summary>
    public async Task<OpenPage> OpenAsync(TestBrowser browser, string name, PersonRole role, string path)
    {
        using (await SignInAsync(name, role)) { }
        var open = await browser.OpenAsync();
        await open.Page.GotoAsync(Console.Address.GetLeftPart(UriPartial.Authority) + path);
        await open.Page.GetByLabel("Name").FillAsync(name);
        await open.Page.GetByLabel("Password").FillAsync(Password);
        await open.Page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
        await open.Page.GetByLabel($"{name}, your account").WaitForAsync();
        return open;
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

    // Browsers offer passkeys for localhost, which is this address only.
    private async Task StartConsoleAsync(int port) => Console = await ConsoleServer.StartAsync(
        new(Replicas.Options, new(IPAddress.Loopback, port), SignIn: null)
        {
            PollPause = TimeSpan.FromMilliseconds(100),
            Key = Key,
            Time = Clock,
            PagesMax = _pagesMax,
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
