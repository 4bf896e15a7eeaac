using System.Net.Http.Headers;
using Massif.Mis.Edge.Collectors.Http;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Credentials;

/// <summary>A token in a file. It is read for each request, so a new one needs no restart.</summary>
internal sealed class FileToken(FixedToken options, Secrets secrets) : IAuthenticator
{
    public Task AddToAsync(HttpRequestHeaders headers, CancellationToken cancel)
    {
        var prefix = options.Scheme.Length == 0 ? "" : $"{options.Scheme} ";
        var token = secrets.ReadLine(options.File);
        if (token.StartsWith(prefix, StringComparison.Ordinal)) token = secrets.Add(token[prefix.Length..]); // Copied with its scheme.
        headers.TryAddWithoutValidation(options.Header, prefix + token);
        return Task.CompletedTask;
    }

    public bool Forget() => false;

    public void Dispose()
    {
    }
}
