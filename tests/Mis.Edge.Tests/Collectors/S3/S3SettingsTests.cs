using Massif.Configuration;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Collectors.S3;

/// <summary>An entry of <c>edge.collectors</c> with the type <c>s3</c>.</summary>
public sealed class S3SettingsTests
{
    private const string Bucket = "bucket: logs, region: eu-west-1";

    [Fact]
    public void Files_are_relative_to_the_configuration()
    {
        var options = Read($"{Bucket}, prefix: AWSLogs/, history_hours: 72, access_key_file: id, secret_key_file: /s", out var errors);
        Assert.Empty(errors);
        Assert.Equal(("AWSLogs/", TimeSpan.FromDays(3)), (options.Prefix, options.History));
        Assert.Equal(("/etc/edge/id", "/s", null), options.CredentialFiles);
    }

    [Theory]
    [InlineData("bucket: 's3://logs', region: eu-west-1", "bucket")]
    [InlineData("bucket: logs", "region")]
    [InlineData("bucket: logs, endpoint: 'http://s3.example'", "endpoint")]
    [InlineData("bucket: logs, endpoint: 'https://s3.example/logs'", "endpoint")]
    [InlineData($"{Bucket}, prefix: 'AWSLogs/*/CloudTrail'", "prefix")]
    [InlineData($"{Bucket}, access_key_file: id", "secret_key_file")]
    [InlineData($"{Bucket}, queue_url: 'arn:aws:sqs:eu-west-1:1:logs'", "queue_url")]
    [InlineData($"{Bucket}, queue_url: 'https://sqs.example/1/logs', history_hours: 1", "history_hours")]
    public void An_invalid_setting_is_named(string settings, string key)
    {
        Read(settings, out var errors);
        Assert.Equal(key, Assert.Single(errors).Key);
    }

    [Theory]
    [InlineData("include: ['']", "is not a pattern")]
    [InlineData("exclude: ['s3://logs/*']", "is not a pattern")]
    [InlineData("exclude: ['*/vpcflowlogs/']", "without a * at its end")]
    [InlineData("prefix: AWSLogs/, include: ['CloudTrail/*']", "begins with AWSLogs/")]
    public void A_pattern_that_can_match_nothing_is_refused(string settings, string cause)
    {
        Read($"{Bucket}, {settings}", out var errors);
        Assert.Contains(cause, Assert.Single(errors).ToString(), StringComparison.Ordinal);
    }

    private static S3CollectorOptions Read(string settings, out IReadOnlyList<ConfigError> found)
    {
        var errors = new ConfigErrors();
        var entry = YamlDocument.Parse("/etc/edge/node.yaml", $"{{type: s3, {settings}}}", errors)!;
        var options = (S3CollectorOptions)CollectorTypes.Read("trail", entry);
        entry.End();
        found = errors.Items;
        return options;
    }
}
