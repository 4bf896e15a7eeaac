using Massif.Domain;
using Massif.Provisioning;
using NSec.Cryptography;

namespace Massif.Cli.Tests;

/// <summary>A small release and an edge's configuration, which are verified but never run.</summary>
public sealed class ReleaseTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly Dictionary<string, string> _variables = [];
    private readonly Key _key;

    public ReleaseTests()
    {
        string[] files =
        [
            "release/massif", "release/libcoreclr.so", "release/docs/Read me", "node/parsers/a.yaml", "node/probes/b.yaml",
            "node/names.key", "warden/warden.yaml",
        ];
        foreach (var file in files) _directory.Write(file, file);
        File.Copy(typeof(Configuration.YamlMap).Assembly.Location, _directory["release/massif.dll"]);
        _directory.Write("node/node.yaml", "edge: {parsers: parsers, probes: [all, probes/], pipeline: [{key_file: names.key}]}\n");
        _key = ReleaseKey.Create(_directory["key"]);
    }

    private string Release => _directory["release"];

    private string Warden => _directory["warden"];

    private LaunchRequest Request => new(Release, new([_key.PublicKey], 7), Warden, NodeRole.Edge, _directory["node/node.yaml"])
    {
        Environment = new(_variables.GetValueOrDefault, _directory["ld.so.preload"]),
    };

    public void Dispose()
    {
        _key.Dispose();
        _directory.Dispose();
    }

    [Theory]
    [InlineData("echo >>release/massif", "release/massif was changed")]
    [InlineData("rm release/docs/*", "Read me is missing")]
    [InlineData("touch release/docs/.hidden", ".hidden was added")]
    [InlineData("touch release/docs/SHA256SUMS", "docs/SHA256SUMS was added")]
    [InlineData("mv release/massif . && ln -s ../massif release", "massif is a symbolic link to ../massif")]
    [InlineData("mv release/docs . && ln -s ../docs release", "docs is a symbolic link to ../docs")]
    [InlineData("mkfifo release/pipe", "pipe is not a regular file")]
    [InlineData("sed -i 's/serial: 7/serial: 8/' release/SHA256SUMS", "a signature that no allowed key made")]
    [InlineData("truncate -s 9 release/SHA256SUMS.sig", "a signature that no allowed key made")]
    [InlineData("truncate -s 80 release/SHA256SUMS", "SHA256SUMS:4: expected a SHA-256")]
    [InlineData("rm release/SHA256SUMS.sig", "is not signed")]
    [InlineData("rm release/SHA256SUMS", "has no signed list")]
    [InlineData("echo /lib/other.so >ld.so.preload", "ld.so.preload preloads /lib/other.so")]
    [InlineData("echo >>node/node.yaml", "node.yaml was changed")]
    [InlineData("touch node/parsers/new.cfg", "new.cfg was added")]
    [InlineData("rm node/probes/b.yaml", "b.yaml is missing")]
    [InlineData("echo >>node/names.key", "names.key was changed")]
    public async Task A_change_stops_the_start_and_is_named(string change, string error)
    {
        Sign();
        Assert.Empty(NodeLaunch.Prepare(Request).Errors);
        await RunAsync(change);
        AssertRejected(error);
    }

    [Fact]
    public void An_unknown_signer_and_an_outdated_serial_are_named()
    {
        using var other = Key.Create(SignatureAlgorithm.Ed25519);
        Sign(key: other);
        AssertRejected($"unknown key {ReleaseKey.TextOf(other.PublicKey)}");
        Sign(serial: 6);
        AssertRejected("its serial is 6, and min_serial is 7");
        AssertRejected("allows no release", Request with { Policy = null });
    }

    [Fact]
    public void The_node_gets_only_the_fixed_and_the_listed_variables()
    {
        Sign();
        foreach (var name in new[] { "DOTNET_STARTUP_HOOKS", "CORECLR_PROFILER", "AWS_ACCESS_KEY_ID" }) _variables[name] = "x";
        var start = NodeLaunch.Prepare(Request with { PassEnvironment = ["AWS_ACCESS_KEY_ID"] }).Launch!.ToStartInfo();
        Assert.Equal(["AWS_ACCESS_KEY_ID", "DOTNET_EnableDiagnostics", "LANG", "MASSIF_PINNED", "PATH"], start.Environment.Keys.Order());
        Assert.Equal(_directory["release/massif"], start.FileName);
        AssertRejected("CORECLR_PROFILER cannot be passed", Request with { PassEnvironment = ["CORECLR_PROFILER"] });
        AssertRejected("DOTNET_GCName cannot be passed", Request with { PassEnvironment = ["DOTNET_GCName"] });
        Assert.NotNull(NodeLaunch.Prepare(Request with { PassEnvironment = ["DOTNET_GCHeapHardLimit"] }).Launch);
        _variables["LD_PRELOAD"] = "other.so";
        AssertRejected("LD_PRELOAD preloads other.so");
    }

    [Fact]
    public async Task A_file_that_others_can_change_is_reported()
    {
        Sign();
        await RunAsync("chmod o+w release/massif");
        var warning = Assert.Single(NodeLaunch.Prepare(Request).Launch!.Warnings);
        Assert.Contains($"users other than root can change {Release}", warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_operator_signs_the_next_release_for_a_warden_while_the_current_one_stays_valid()
    {
        await RunAsync("cp -r release next && echo >>next/massif && $0 next");
        Assert.Equal(0, await SignAsync(Release, "--warden", Warden));
        Assert.Contains("is not signed", ReleaseVerifier.CheckList(_directory["next"], Request.Policy!, Warden), StringComparison.Ordinal);
        Assert.Equal(0, await SignAsync(_directory["next"], "--warden", Warden));
        Assert.Null(ReleaseVerifier.CheckList(_directory["next"], Request.Policy!, Warden));
        Assert.Empty(NodeLaunch.Prepare(Request).Errors);
        Assert.Empty(NodeLaunch.Prepare(Request with { ReleaseDirectory = _directory["next"] }).Errors);
        Assert.Empty(Directory.GetFiles(Release, "SHA256SUMS*"));

        await RunAsync("echo >>next/massif");
        Assert.Equal(1, await SignAsync(_directory["next"], "--warden", Warden)); // It differs from the list that it came with.
    }

    [Fact]
    public async Task The_links_of_a_source_build_are_followed_and_its_runtime_is_reported()
    {
        await RunAsync("rm release/libcoreclr.so && mv release/docs . && ln -s ../docs ../gone release");
        Sign();
        Assert.Contains(".NET runtime", NodeLaunch.Prepare(Request).Launch!.Warnings[0], StringComparison.Ordinal);
        await RunAsync("echo >>'docs/Read me'");
        AssertRejected("Read me was changed");
    }

    [ToolFact("openssl")]
    [Trait(Tier.Name, Tier.System)]
    public async Task Packaging_and_the_command_write_the_same_files_which_standard_tools_verify()
    {
        await RunAsync("rm key; openssl genpkey -algorithm ed25519 -out key; cp -r release packaged; RELEASE_KEY=key $0 packaged");
        Assert.Equal(0, await SignAsync(Release));
        await RunAsync("""
            diff -r release packaged
            cd release
            sha256sum --check --strict SHA256SUMS
            openssl pkeyutl -verify -rawin -pubin -inkey SHA256SUMS.pub -in SHA256SUMS -sigfile SHA256SUMS.sig
            """);
        Assert.Equal(0, (await InProcess.RunAsync("release", "verify", Release, "--key", _directory["packaged/SHA256SUMS.pub"])).Code);
        Assert.Equal(0, (await InProcess.RunAsync("release", "key", _directory["other"])).Code);
        Assert.Equal(2, (await InProcess.RunAsync("release", "key", _directory["other"])).Code);
        Assert.Equal(1, (await InProcess.RunAsync("release", "verify", Release, "--key", _directory["other.pub"])).Code);
    }

    private void Sign(long serial = 7, Key? key = null) =>
        ReleaseSigner.Sign(Release, ReleaseSigner.Describe(Release) with { Serial = serial }, key ?? _key);

    private async Task<int> SignAsync(params string[] arguments) =>
        (await InProcess.RunAsync(["release", "sign", "--key", _directory["key"], .. arguments])).Code;

    private void AssertRejected(string error, LaunchRequest? request = null)
    {
        var (launch, errors) = NodeLaunch.Prepare(request ?? Request);
        Assert.Null(launch);
        Assert.Contains(error, errors[0], StringComparison.Ordinal);
    }

    private async Task RunAsync(string script)
    {
        var result = await Shell.RunAsync("sh", ["-ec", $"IFS=; {script}", $"{Checkout.Root}/packaging/list-release"], _directory.Path);
        Assert.True(result.Code == 0, $"{result}");
    }
}
