using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;
using Massif.Storage;
using NSec.Cryptography;
using static System.FormattableString;

namespace Massif.Provisioning;

/// <summary>The result of joining.</summary>
/// <param name="Domain">The domain's name.</param>
/// <param name="Fingerprint">The fingerprint of the new keys.</param>
/// <param name="Outcome">What the inviter reported about the change.</param>
public sealed record JoinResult(string Domain, string Fingerprint, JoinOutcome Outcome);

/// <summary>The new machine's side of joining. Its private keys are written to its directory and nowhere else.</summary>
public static class Joiner
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(5);

    /// <summary>Generates keys, uses the token, and fills a directory.</summary>
    /// <exception cref="JoinException">It failed, and the directory has no new files.</exception>
    public static async Task<JoinResult> JoinAsync(JoinToken token, string directory, TimeProvider time, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(token);
        ArgumentNullException.ThrowIfNull(time);
        if (File.Exists(directory) || (Directory.Exists(directory) && Directory.EnumerateFileSystemEntries(directory).Any()))
            throw new JoinException($"{directory} exists and is not an empty directory. The token was not used.");
        var (keys, pem) = MakeKeys(token.Role == DomainTrust.OperatorRole);
        var isNew = !Directory.Exists(directory);
        DomainFiles.MakeDirectory(directory);
        DomainFiles.WriteSecret(Path.Combine(directory, "key.pem"), pem); // First, so that a full disk does not waste the token.
        try
        {
            return await ExchangeAsync(token, keys, directory, time, cancel);
        }
        catch (Exception e) when (e is JoinException or OperationCanceledException && !File.Exists(Path.Combine(directory, "cert.pem")))
        {
            File.Delete(Path.Combine(directory, "key.pem"));
            if (isNew) Directory.Delete(directory);
            throw;
        }
    }

    private static (JoinKeys Keys, string Pem) MakeKeys(bool isOperator)
    {
        if (isOperator)
        {
            using var own = OperatorKeys.Create();
            return (new(own.Tls.ExportSubjectPublicKeyInfo(), [], Bytes(own.Signature.PublicKey)), own.ExportPem());
        }

        using var node = NodeKeys.Create();
        return (new(node.Tls.ExportSubjectPublicKeyInfo(), Bytes(node.Public.Agreement), Bytes(node.Public.Signature)), node.ExportPem());
    }

    private static async Task<JoinResult> ExchangeAsync(
        JoinToken token, JoinKeys keys, string directory, TimeProvider time, CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        using var client = new TcpClient();
        JoinResult? result = null;
        var isSent = false;
        try
        {
            timeout.CancelAfter(ConnectTimeout);
            await client.ConnectAsync(token.Address.Host, token.Address.Port, timeout.Token);
            await using var stream = new SslStream(client.GetStream());
            using var authority = await AuthenticateAsync(stream, token, timeout.Token);
            isSent = true;
            timeout.CancelAfter(ChangeTimeout);
            await new JoinMessage(Keys: keys, Proof: token.Prove(keys)).WriteAsync(stream, timeout.Token);
            var response = await JoinMessage.ReadAsync(stream, JoinMessage.LargeBytes, timeout.Token);
            if (response.Files is not { } files) throw new JoinException(response.Error ?? "The inviter sent no files.");
            result = Store(token, keys, files, authority, directory);
            await new JoinMessage().WriteAsync(stream, timeout.Token);
            var last = await JoinMessage.ReadAsync(stream, JoinMessage.SmallBytes, timeout.Token);
            return result with { Outcome = last.Outcome ?? JoinOutcome.Unconfirmed };
        }
        catch (Exception e) when (e is IOException or SocketException or AuthenticationException or OperationCanceledException
            && !cancel.IsCancellationRequested)
        {
            var cause = e is OperationCanceledException ? "timeout" : e.Message.TrimEnd('.');
            return result ?? throw new JoinException(
                isSent ? $"Joining failed after the token was sent ({cause}). Ask for a new invitation."
                : time.GetUtcNow() > token.Expires ? Invariant($"The token expired at {token.Expires:u}. Ask for a new invitation.")
                : $"No invitation is waiting at {token.Address} ({cause}). Either the token has already been used, the invitation was " +
                    "cancelled, or this machine cannot reach that address.");
        }
    }

    /// <summary>Completes TLS and checks the inviter against the pin. Nothing is sent before that. Returns the CA's certificate.</summary>
    private static async Task<X509Certificate2> AuthenticateAsync(SslStream stream, JoinToken token, CancellationToken cancel)
    {
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = token.Address.Host,
            CertificateChainPolicy = DomainTrust.ChainPolicy(),
            // The CA's certificate arrives in the first message, so the chain is checked below.
            RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null,
        };
        await stream.AuthenticateAsClientAsync(options, cancel);
        var hello = await JoinMessage.ReadAsync(stream, JoinMessage.SmallBytes, cancel);
        try
        {
            var authority = X509CertificateLoader.LoadCertificate(hello.Authority ?? []);
            using var inviter = X509CertificateLoader.LoadCertificate(stream.RemoteCertificate!.GetRawCertData());
            using var chain = new X509Chain { ChainPolicy = DomainTrust.ChainPolicy() };
            chain.ChainPolicy.CustomTrustStore.Add(authority);
            chain.ChainPolicy.VerificationFlags = X509VerificationFlags.IgnoreNotTimeValid; // A new machine's clock may be wrong.
            if (token.Pin.Span.SequenceEqual(JoinToken.PinOf(authority)) && chain.Build(inviter)
                && DomainTrust.NameOf(inviter)?.Split('/') is [_, _, _, Invitation.CertificateRole, _])
                return authority;
            authority.Dispose();
        }
        catch (CryptographicException)
        {
            // Not a certificate.
        }

        throw new JoinException(
            $"The token is for another CA than that of the server at {token.Address}. It is for another domain, or the connection " +
            "is being intercepted. Nothing was sent.");
    }

    private static JoinResult Store(JoinToken token, JoinKeys keys, JoinFiles files, X509Certificate2 authority, string directory)
    {
        var (domain, errors) = DomainDescription.Parse(files.Description);
        if (domain is null) throw new JoinException($"The inviter sent an invalid description: {errors[0].Explain()}");
        var fingerprint = FingerprintIn(domain, token, keys)
            ?? throw new JoinException($"The inviter sent a description in which {token.Id} does not have this machine's keys.");
        File.WriteAllText(Path.Combine(directory, "cert.pem"), files.Certificate);
        DomainFiles.WriteShared(directory, files.Description, authority.ExportCertificatePem() + "\n");
        if (token.Role == DomainTrust.WardenRole) JoinedWarden.Write(directory, token.Id, files);
        else if (files.Settings is { } settings)
        {
            if (files.Rules is { } rules) File.WriteAllText(Path.Combine(directory, "rules.yaml"), rules);
            File.WriteAllText(Path.Combine(directory, "node.yaml"), settings);
            DomainFiles.MakeDirectory(Path.Combine(directory, "data"));
            new DescriptionFiles(Path.Combine(directory, "data")).KeepInstalled(domain);
        }

        if (token.Role == YamlMap.Word(NodeRole.Edge)) ComponentKeys.Make(Path.Combine(directory, ComponentKeys.FileName));
        Sync(directory); // The domain changes as soon as this is confirmed, and nobody else has the keys.
        return new(domain.Name, fingerprint, JoinOutcome.Unconfirmed);
    }

    private static void Sync(string directory)
    {
        foreach (var below in Directory.GetDirectories(directory)) Sync(below);
        foreach (var path in Directory.GetFiles(directory))
        {
            using var file = File.OpenHandle(path, access: FileAccess.Write);
            file.Sync();
        }

        Storage.DirectoryEntries.Sync(directory);
        Storage.DirectoryEntries.Sync(Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(directory)))!);
    }

    private static string? FingerprintIn(DomainDescription domain, JoinToken token, JoinKeys keys)
    {
        if (token.Role == DomainTrust.OperatorRole)
        {
            var own = domain.Operators.FirstOrDefault(one => one.Id == token.Id && Bytes(one.Key).SequenceEqual(keys.Signature));
            return own is null ? null : KeyFingerprint.Of(own);
        }

        if (domain.Members.FirstOrDefault(one => one.Id == token.Id) is not { } node) return null;
        if (token.Role != DomainTrust.WardenRole) return AreOwn(node.PublicKey, node.EndToEndKeys) ? KeyFingerprint.Of(node) : null;
        return node.Warden is { } warden && AreOwn(warden.PublicKey, warden.EndToEndKeys) ? KeyFingerprint.Of(warden) : null;

        bool AreOwn(ReadOnlyMemory<byte> tls, NodePublicKeys others) => tls.Span.SequenceEqual(keys.Tls)
            && Bytes(others.Agreement).SequenceEqual(keys.Agreement) && Bytes(others.Signature).SequenceEqual(keys.Signature);
    }

    private static byte[] Bytes(NSec.Cryptography.PublicKey key) => key.Export(KeyBlobFormat.PkixPublicKey);
}
