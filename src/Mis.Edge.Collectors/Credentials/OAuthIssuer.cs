using System.Text;
using Massif.Mis.Edge.Collectors.Http;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Credentials;

/// <summary>Obtains tokens with a client's secret.</summary>
internal sealed class OAuthIssuer(OAuthClient client, TokenEndpoint endpoint, Secrets secrets) : ITokenIssuer
{
    public async Task<AccessGrant> IssueAsync(CancellationToken cancel)
    {
        var secret = secrets.ReadLine(client.SecretFile);
        using var request = new HttpRequestMessage(HttpMethod.Post, client.TokenUrl);
        var form = new Dictionary<string, string> { ["grant_type"] = "client_credentials" };
        if (client.Scope is { } scope) form["scope"] = scope;
        if (client.UsesBasic)
        {
            var pair = $"{Uri.EscapeDataString(client.ClientId)}:{Uri.EscapeDataString(secret)}";
            request.Headers.Authorization = new("Basic", secrets.Add(Convert.ToBase64String(Encoding.ASCII.GetBytes(pair))));
        }
        else
        {
            (form["client_id"], form["client_secret"]) = (client.ClientId, secret);
        }

        request.Content = new FormUrlEncodedContent(form);
        return await endpoint.RequestTokenAsync(request, cancel);
    }
}
