using System.Globalization;
using Microsoft.AspNetCore.Http;

namespace Massif.Tests.Support;

/// <summary>STS, the agent of EKS Pod Identity and the instance metadata service. Each issues a key that is named after it.</summary>
public static class FakeRoles
{
    /// <summary>The token of the service account.</summary>
    public const string Token = "token-of-the-pod";

    private const string Session = "metadata-session";
    private const string RolePath = "/latest/meta-data/iam/security-credentials/";

    private static string Expiration => DateTime.UtcNow.AddHours(6).ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    internal static async Task RespondAsync(HttpContext context)
    {
        var request = context.Request;
        var hasSession = request.Headers["X-aws-ec2-metadata-token"] == Session;
        var reply = request.Path.Value switch
        {
            "/latest/api/token" when request.Method == "PUT" => Session,
            "/latest/meta-data/iam/info" when hasSession => """{"Code":"Success"}""",
            RolePath when hasSession => "node",
            RolePath + "node" when hasSession => Json("instance-key"),
            "/v1/credentials" when request.Headers.Authorization == Token => Json("pod-key"),
            "/" when request.HasFormContentType && (await request.ReadFormAsync())["WebIdentityToken"] == Token => Xml("irsa-key"),
            _ => null,
        };
        context.Response.StatusCode = reply is null ? 403 : 200;
        await context.Response.WriteAsync(reply ?? "");
    }

    private static string Json(string key) =>
        $$"""{"Code":"Success","AccessKeyId":"{{key}}","SecretAccessKey":"s","Token":"session","Expiration":"{{Expiration}}"}""";

    private static string Xml(string key) => $"""
        <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
        <AccessKeyId>{key}</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>session</SessionToken>
        <Expiration>{Expiration}</Expiration>
        </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
        """;
}
