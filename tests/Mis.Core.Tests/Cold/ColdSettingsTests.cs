using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Core.Cold;

namespace Massif.Mis.Core.Tests.Cold;

public sealed class ColdSettingsTests : IDisposable
{
    private const string Half = "c0ffee00112233445566778899aabbcc";
    private const string Key = Half + Half;

    private readonly string _root = Directory.CreateTempSubdirectory("massif-cold-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void Paths_are_relative_to_the_file_and_the_current_key_is_first()
    {
        File.WriteAllText(At("new"), Key);
        File.WriteAllText(At("old"), new string('0', 64));
        var cold = Read("url: 's3://logs/a/b/', key_file: new, old_key_files: [old], access_key_file: id, secret_key_file: /s");
        Assert.Equal(("s3://logs/a/b", null, false), (cold.Url, cold.Directory, cold.ObjectLock));
        Assert.Equal((At("id"), "/s", null), cold.CredentialFiles);
        Assert.Equal([Convert.FromHexString(Key), new byte[32]], cold.ReadKeys());
        Assert.Null(Read("url: 's3://logs', key_file: k").CredentialFiles);
        Assert.Equal("/srv/data 2", Read("url: 'file:///srv/data%202/', key_file: k").Directory);
    }

    [Fact]
    public void History_is_indexed_unless_that_is_turned_off()
    {
        Assert.True(Read("url: 's3://logs', key_file: k").IndexesHistory);
        Assert.False(Read("url: 's3://logs', key_file: k, index_history: false").IndexesHistory);
    }

    [Theory]
    [InlineData("key_file: k", "url: is missing")]
    [InlineData("index_history: 7", "index_history")]
    [InlineData("url: 's3://logs'", "key_file: is missing")]
    [InlineData("url: 'file://srv/cold', key_file: k", "three slashes")]
    [InlineData("url: /srv/cold, key_file: k", "file:///PATH")]
    [InlineData("url: 'https://s3.example.org/logs', key_file: k", "belongs in endpoint")]
    [InlineData("url: 's3://id:c0ffee@logs', key_file: k", "needs a bucket name")]
    [InlineData("url: 's3://logs/../a', key_file: k", "needs a prefix")]
    [InlineData("url: 'file:///srv/x/../data/cold', key_file: k", "is inside /srv/data")]
    [InlineData("url: 'file:///srv/archive', key_file: k", "is inside /srv/archive")]
    [InlineData("url: 's3://logs', key_file: k, object_lok: true", "unknown key")]
    [InlineData("scrub_seconds: 60, ca_flie: ca.pem", "unknown key")]
    [InlineData("url: 'file:///srv/cold', key_file: k, object_lock: true", "requires an s3:// URL")]
    [InlineData("url: 's3://logs', key_file: k, access_key_file: id", "secret_key_file: is required")]
    [InlineData("url: 's3://logs', key_file: k, kms_key: alias/cold", "requires encryption: aws:kms")]
    [InlineData("url: 'file:///srv/cold', key_file: k, encryption: AES256", "requires an s3:// URL")]
    [InlineData("url: 's3://logs', key_file: " + Key, "not contain a key")]
    public void An_error_names_its_cause_and_no_secret(string section, string cause) =>
        AssertError(cause, Assert.Single(Load(section).Errors).ToString());

    [Theory]
    [InlineData("\uFEFF" + Key + "\r\n\r\n", "utf-8")]
    [InlineData("\uFEFF" + Key + "\r\n", "utf-16")]
    [InlineData(Key, "utf-16BE")]
    [InlineData(" C0 FF EE 00112233445566778899AABBCC\n\t" + Half, "utf-8")]
    [InlineData("\"0x" + Key + "\" \n", "utf-8")]
    public void A_key_is_read_as_editors_and_shells_save_it(string text, string encoding)
    {
        File.WriteAllBytes(At("k"), Encoding.GetEncoding(encoding).GetBytes(text));
        Assert.Equal(Key, Convert.ToHexStringLower(Assert.Single(new ColdSettings("", At("k")).ReadKeys())));
    }

    [Theory]
    [InlineData(null, "does not exist")]
    [InlineData("", "but has 0")]
    [InlineData(Half, "but has 32")]
    [InlineData(Key + "\n" + Key, "but has 128")]
    [InlineData("key=" + Key, "other characters")]
    public void An_invalid_key_is_not_printed(string? text, string cause)
    {
        if (text is not null) File.WriteAllText(At("k"), text);
        AssertError(cause, Assert.Throws<IOException>(new ColdSettings("", At("k")).ReadKeys).Message);
    }

    [Fact]
    public void The_status_identifies_the_key_and_the_disk()
    {
        var reporter = ReporterOf("url: 'file:///srv/cold', key_file: k");
        AssertError("does not exist", reporter.Report()!.KeyError!);
        File.WriteAllText(At("k"), Key);
        var first = reporter.Report()!;
        AssertError("OnLocalDisk = True", first.ToString());
        File.WriteAllText(At("k"), Key[..^1] + "0");
        Assert.NotEqual(first.KeyId, reporter.Report()!.KeyId);
        Assert.False(ReporterOf("url: 'file:///proc/cold', key_file: k").Report()!.OnLocalDisk);
    }

    private static void AssertError(string cause, string message)
    {
        Assert.Contains(cause, message, StringComparison.Ordinal);
        Assert.DoesNotContain("c0ffee", message, StringComparison.Ordinal);
    }

    private string At(string name) => Path.Combine(_root, name);

    private ColdStoreReporter ReporterOf(string section)
    {
        var options = Load(section).Options!;
        return new(options, options.Core!.Archive);
    }

    private ColdSettings Read(string section) => Load(section).Options!.Core!.Archive!.Cold!;

    private (NodeOptions? Options, IReadOnlyList<ConfigError> Errors) Load(string section)
    {
        File.WriteAllText(At("node.yaml"), $$"""
            id: core1
            role: core
            data: /srv/data
            bus: {listen: "127.0.0.1:7001"}
            http: {listen: "127.0.0.1:7002"}
            core:
              api_listen: 127.0.0.1:7003
              rules: rules.yaml
              archive:
                directory: /srv/archive
                cold: { {{section}} }
            """);
        return NodeOptions.Load(At("node.yaml"), edge: null);
    }
}
