using Massif.Cli;

namespace Massif.Integration.Tests.Ossim;

/// <summary>The vulnerabilities of a node's machine that MASSIF D5.1.1, appendix A, found in OSSIM.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class OssimHostTests : IAsyncLifetime
{
    private LiveDomain Live { get; } = new(options => options with { Replicas = 1, Relays = 0 });

    private string Warden => Path.Combine(Live.Home, "wardens", "edge1");

    private string[] WardenArguments => ["warden", "-c", Path.Combine(Warden, "warden.yaml")];

    public Task InitializeAsync() => Live.StartHereAsync("core1");

    public async Task DisposeAsync() => await Live.DisposeAsync();

    [ToolFact("systemd-creds", asRoot: true, also: "age")]
    public async Task SVu09_A_copy_of_a_nodes_directory_or_backup_holds_no_usable_key()
    {
        // The test has host secrets of its own, and decrypts the credential as systemd does at the start of a unit.
        await ShellAsync("""
            key=domain/nodes/edge1/key.pem
            export SYSTEMD_CREDENTIAL_SECRET=$PWD/host.secret
            systemd-creds encrypt --with-key=host --name=key.pem $key $key.cred
            rm $key; mkdir credentials
            systemd-creds decrypt --name=key.pem $key.cred credentials/key.pem
            """);
        Live.StartWith(["env", $"CREDENTIALS_DIRECTORY={Live.At("credentials")}", .. SelfCommand.Line], "edge1");
        await Live.ReadyAsync("core1", "edge1");
        await SucceedsAsync("domain", "rotate", "--yes", "--domain", Live.Home); // The next epoch reads the key again.
        await DeliverAsync("sealed");
        Assert.Equal(0, await Live.Process("edge1").TerminateAsync());

        await ShellAsync("""
            cp -a domain/nodes/edge1 copy
            export CREDENTIALS_DIRECTORY=$PWD/credentials SYSTEMD_CREDENTIAL_SECRET=$PWD/other.secret
            age-keygen -o identity
            "$@" backup -c copy/node.yaml - | gunzip >plain.tar
            "$@" backup -c copy/node.yaml backup.age --encrypt-to $(age-keygen -y identity)
            tar -tf plain.tar key.pem.cred
            age -d -i identity backup.age | tar -xzO key.pem | cmp - credentials/key.pem
            test -z "$(grep -rlF 'PRIVATE KEY' copy plain.tar backup.age)"
            systemd-creds setup
            ! systemd-creds decrypt --name=key.pem copy/key.pem.cred -
            """);
        var (code, _, error) = await InProcess.RunAsync("edge", "-c", Live.At("copy/node.yaml"));
        Assert.Equal(2, code);
        Assert.Contains("key.pem: is encrypted", error, StringComparison.Ordinal);
        await SucceedsAsync("check-config", Live.NodeFile("edge1"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task SVu10_A_changed_program_parser_file_or_preloaded_library_does_not_start()
    {
        await AddWardenAsync();
        string[] withHook = ["env", "DOTNET_STARTUP_HOOKS=/missing/hook.dll", .. SelfCommand.Line]; // It would end any process that obeyed.
        using (var warden = new TestProcess(Live.At("warden.log"), WardenArguments, program: withHook))
        {
            await Live.PrintsAsync("edge1: started", "ledger", "ls", "--kind", "attest");
            await DeliverAsync("verified");
            await ShellAsync("echo '# edited' >>domain/nodes/edge1/parsers/own.yaml");
            await Wait.UntilAsync(
                async () => (await Live.AskAsync("edge1", "parsers")).Text.Contains("is pinned", StringComparison.Ordinal),
                warden.LastWords);

            // The running edge does not read its settings again in the next epoch.
            Live.Edit("edge1", "role: edge", "role: none");
            await SucceedsAsync("release", "allow", "--min-serial", "7", "--yes", "--domain", Live.Home);
            await DeliverAsync("pinned");
            Live.Edit("edge1", "role: none", "role: edge");
            var stricter = await InProcess.RunAsync("release", "allow", "--min-serial", "8", "--yes", "--domain", Live.Home);
            Assert.Equal(1, stricter.Code);
            Assert.Contains("edge1 might not start again: its serial 7", stricter.Error, StringComparison.Ordinal);
            Assert.Equal(0, await warden.TerminateAsync());
        }

        await RejectsAsync("parsers/own.yaml was changed");
        await SucceedsAsync("release", "accept", "--warden", Warden);
        await ShellAsync("printf x >>release/Massif.Get.dll");
        await RejectsAsync("Massif.Get.dll was changed");
        await ShellAsync("truncate -s -1 release/Massif.Get.dll");
        await SucceedsAsync("release", "verify", "--warden", Warden);
        await RejectsAsync("LD_PRELOAD preloads libm.so.6", "LD_PRELOAD=libm.so.6");
        await SucceedsAsync("release", "allow", "--min-serial", "8", "--force", "--yes", "--domain", Live.Home);
        await RejectsAsync("its serial is 7, and min_serial is 8");
        Assert.Matches("releases .*edge1: start rejected", (await Live.CommandAsync("check")).Output);
    }

    private static async Task SucceedsAsync(params string[] arguments)
    {
        var result = await InProcess.RunAsync(arguments);
        Assert.True(result.Code == 0, $"{result}");
    }

    private async Task AddWardenAsync()
    {
        await Live.InEpochAsync();
        await SucceedsAsync("release", "key", Live.At("key"));
        await SucceedsAsync("release", "allow", Live.At("key.pub"), "--yes", "--domain", Live.Home);
        await SucceedsAsync("domain", "add", "warden", "edge1", "--yes", "--domain", Live.Home);
        await ShellAsync($"""
            cp -RL "$(dirname "$2")" release
            rm -rf domain/wardens/edge1/releases
            echo "release: $PWD/release" >>domain/wardens/edge1/warden.yaml
            mkdir -p domain/nodes/edge1/parsers
            cp '{Checkout.Root}/configs/parsers/sudo.yaml' domain/nodes/edge1/parsers/own.yaml
            """);
        Live.Edit("edge1", "\nedge:\n", "\nedge:\n  parsers: parsers\n");
        await SucceedsAsync("release", "sign", Live.At("release"), "--key", Live.At("key"), "--serial", "7", "--warden", Warden);
    }

    private async Task RejectsAsync(string reason, params string[] variables)
    {
        var result = await Shell.RunAsync("env", [.. variables, .. SelfCommand.Line, .. WardenArguments]);
        Assert.Equal(2, result.Code);
        Assert.Contains(reason, result.Output + result.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("runs as process", result.Output + result.Error, StringComparison.Ordinal);
        await Live.PrintsAsync(reason, "ledger", "ls", "--kind", "attest");
    }

    private async Task DeliverAsync(string marker)
    {
        await Live.ReadyAsync("edge1");
        await Senders.SendAsync(Live.Listener("syslog-tcp"), Senders.Numbered(marker, 1));
        await Live.DeliveredAsync(marker, 1, "core1");
    }

    private async Task ShellAsync(string script)
    {
        var result = await Shell.RunAsync("sh", ["-exc", script, "sh", .. SelfCommand.Line], Live.At(""));
        Assert.True(result.Code == 0, result.Error);
    }
}
