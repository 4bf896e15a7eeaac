using Massif.Configuration;
using Massif.Warden;

namespace Massif.Cli.Tests;

/// <summary>The keys of <c>warden.yaml</c> (docs/reference/operate/settings.md).</summary>
public sealed class WardenOptionsTests : IDisposable
{
    private readonly TemporaryDirectory _root = new();
    private readonly ConfigErrors _errors = new();

    public void Dispose() => _root.Dispose();

    [Fact]
    public void Paths_are_relative_to_the_file_and_an_image_replaces_the_release_only_after_a_draw()
    {
        _root.Write("warden/drive", "");
        var options = Load("driver: program\nprogram: drive\nrelease: ../release/\nimages: pool")!;
        Assert.Equal((_root["core1"], _root["warden/drive"]), (options.NodeDirectory, options.Program));
        Assert.Equal(_root["release"], options.ReleaseOf(null));
        Assert.Equal(_root["warden/pool/musl"], options.ReleaseOf("musl"));
    }

    [Fact]
    public void Without_a_directory_of_images_every_draw_starts_the_release() =>
        Assert.Equal(_root["release"], Load("release: ../release")!.ReleaseOf("musl"));

    [Fact]
    public void The_node_gets_only_the_variables_that_are_listed()
    {
        Assert.Empty(Load("")!.PassEnvironment);
        Assert.Equal(["AWS_REGION", "s3_proxy"], Load("pass_environment: [AWS_REGION, s3_proxy]")!.PassEnvironment);
    }

    [Theory]
    [InlineData("key.pem", "driver: systemd", false)]
    [InlineData("key.pem", "driver: systemd\nencrypt_keys: true", true)]
    [InlineData("key.pem.cred", "driver: systemd", true)]
    [InlineData("key.pem.host.cred", "driver: systemd", true)]
    [InlineData("key.pem.cred", "driver: systemd\nencrypt_keys: false", false)]
    [InlineData("key.pem.cred", "driver: process", false)]
    public void By_default_systemd_encrypts_renewed_keys_if_the_present_key_is_encrypted(string key, string settings, bool encrypts)
    {
        _root.Write($"core1/{key}", "");
        Assert.Equal(encrypts, Load(settings)!.EncryptKeys);
    }

    [Theory]
    [InlineData("program: drive", "only valid with driver: program")]
    [InlineData("driver: program\nprogram: drive", "does not exist")]
    [InlineData("encrypt_keys: true", "only valid with driver: systemd")]
    [InlineData("pass_environment: [AWS_REGION=eu]", "not the name of a variable")]
    [InlineData("pass_environment: [3D]", "not the name of a variable")]
    [InlineData("pass_environment: [\"\"]", "not the name of a variable")]
    [InlineData("pass_environment: [{name: AWS_REGION}]", "not the name of a variable")]
    public void A_setting_that_cannot_work_is_refused(string settings, string reason)
    {
        Assert.Null(Load(settings));
        Assert.Contains(reason, Assert.Single(_errors.Items).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(".", true)]
    [InlineData("..", true)]
    [InlineData("../ward", false)]
    public void The_nodes_directory_must_not_contain_the_wardens(string node, bool isRefused)
    {
        Assert.Equal(isRefused, Load("", node) is null);
        Assert.Equal(isRefused ? ["node"] : [], _errors.Items.Select(error => error.Key));
    }

    private WardenOptions? Load(string settings, string node = "../core1") =>
        WardenOptions.Load(_root.Write("warden/warden.yaml", $"id: core1\nnode: {node}\n{settings}\n"), DriverKind.Process, _errors);
}
