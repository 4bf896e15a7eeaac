using System.Security.Cryptography;
using Massif.Cli;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;
using Massif.Storage;
using Massif.Warden;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Integration.Tests.Wardens;

/// <summary>An edge of a live domain with a start warden. This class does what its two systemd units would do.</summary>
internal sealed class StartWardedEdge(LiveDomain domain, string id) : IAsyncDisposable
{
    private CancellationTokenSource _stop = new();

    /// <summary>Gets the run of <c>massif warden attest</c>.</summary>
    public Task Attesting { get; private set; } = Task.CompletedTask;

    private string Home => domain.At($"start-warden-{id}");

    private string Installation => Path.Combine(Home, "program");

    private string VariablesFile => Path.Combine(Home, "start.env");

    private StartWarden Warden => new(id, Home, NullLogger.Instance)
    {
        NodeHome = Path.GetDirectoryName(domain.NodeFile(id))!,
        Installation = Installation,
        VariablesFile = VariablesFile,
        ControlUnit = ControlAsync,
    };

    /// <summary>Lists the start warden in the domain, and creates its files.</summary>
    public async Task InstallAsync()
    {
        using var keys = NodeKeys.Create();
        var present = domain.Description;
        var node = present.Find(id)! with { StartWarden = new(keys.Tls.ExportSubjectPublicKeyInfo(), keys.Public) };
        var next = DomainEdit.Next(present, DomainEdit.Add(present.Nodes, node));
        var edited = DomainText.Of(next)
            .Replace($"\nepoch: {next.Epoch}", $"\nepoch: {present.Epoch}", StringComparison.Ordinal);
        await File.WriteAllTextAsync(domain.At("next.yaml"), edited);
        await domain.ChangeAsync("domain", "apply", domain.At("next.yaml"));

        Directory.CreateDirectory(Path.Combine(Home, "data"));
        File.Copy(Path.Combine(domain.Home, "domain.yaml"), Path.Combine(Home, "domain.yaml"));
        AtomicFile.Write(Path.Combine(Home, StartWardenFiles.Key), keys.ExportPem(), isPrivate: true);
        Directory.CreateDirectory(Installation);
        await File.WriteAllBytesAsync(Path.Combine(Installation, "massif"), []);
        var files = new Dictionary<string, string> { ["massif"] = Convert.ToHexStringLower(SHA256.HashData([])) };
        var list = new ReleaseList("1.0", 1, false, files);
        await File.WriteAllBytesAsync(Path.Combine(Installation, ReleaseList.FileName), list.ToBytes());
    }

    /// <summary>Verifies the installation, and starts or restarts the edge with the variables that result.</summary>
    public async Task StartAsync()
    {
        Assert.True(await Warden.VerifyAsync());
        domain.StartWith(["env", .. await File.ReadAllLinesAsync(VariablesFile), .. SelfCommand.Line], id);
        await domain.ReadyAsync(id);
    }

    /// <summary>Waits until a bypass of the warden would raise an alarm.</summary>
    public Task WatchedAsync() => Wait.UntilAsync(
        async () => (await domain.Client.QueryAsync(AttestationApi.Get, Empty.Value, default))?.Watched?.Contains(id) is true,
        () => $"{id} is not watched, and its warden is {Attesting.Status}. {Attesting.Exception}");

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Attesting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    /// <summary>Stops or restarts <see cref="Attesting"/>.</summary>
    public async Task ControlAsync(string verb)
    {
        await DisposeAsync();
        _stop = new();
        if (verb == "restart") Attesting = Warden.AttestAsync(_stop.Token);
    }
}
