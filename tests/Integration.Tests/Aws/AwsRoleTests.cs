using Massif.Cli;

namespace Massif.Integration.Tests.Aws;

/// <summary>A node without keys uses its role. Each case has a process, because the SDK reads its variables only once.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class AwsRoleTests : IAsyncLifetime
{
    private const string Irsa = "AWS_WEB_IDENTITY_TOKEN_FILE=$PWD/token AWS_ROLE_ARN=arn:aws:iam::111122223333:role/massif";
    private const string Pod = "AWS_CONTAINER_CREDENTIALS_FULL_URI=${mock}v1/credentials AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE=$PWD/token";
    private const string Instance = "AWS_EC2_METADATA_DISABLED=false";

    private FakeAws _aws = null!;

    public async Task InitializeAsync() => _aws = await FakeAws.StartAsync(TimeProvider.System);

    public async Task DisposeAsync() => await _aws.DisposeAsync();

    [Theory]
    [InlineData($"{Irsa} {Instance}", "irsa-key")]
    [InlineData($"{Pod} {Instance}", "pod-key")]
    [InlineData(Instance, "instance-key")]
    [InlineData($"{Irsa} AWS_ACCESS_KEY_ID=own-key AWS_SECRET_ACCESS_KEY=s", "own-key")]
    public async Task An_upload_is_signed_with_the_first_identity(string variables, string key)
    {
        var result = await UploadAsync(variables);
        Assert.True(result.Code == 0, result.Output + result.Error);
        Assert.Contains($"Credential={key}/", _aws.Bucket.Signature, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_pod_whose_role_fails_does_not_use_that_of_its_machine()
    {
        var result = await UploadAsync($"AWS_WEB_IDENTITY_TOKEN_FILE=$PWD/token {Instance}");
        Assert.Contains("no credentials from the role in AWS_ROLE_ARN", result.Output + result.Error, StringComparison.Ordinal);
        Assert.Empty(_aws.Bucket.Signature);
    }

    private Task<ShellResult> UploadAsync(string variables) =>
        RunAsync($"""{variables} "$@" output test --to s3 bucket=logs endpoint=$mock""");

    /// <summary>Runs a script in which "$@" is the program, and in which every service of AWS is the mock.</summary>
    private async Task<ShellResult> RunAsync(string script)
    {
        using var directory = new TemporaryDirectory();
        directory.Write("token", FakeRoles.Token);
        var setup = $$"""
            unset "${!AWS_@}"
            mock={{_aws.Endpoint}}
            export AWS_EC2_METADATA_DISABLED=true AWS_EC2_METADATA_SERVICE_ENDPOINT=${mock%/}
            export AWS_ENDPOINT_URL_STS=$mock AWS_REGION=eu-west-1
            """;
        return await Shell.RunAsync("bash", ["-c", $"{setup}\n{script}", "bash", .. SelfCommand.Line], directory.Path);
    }
}
