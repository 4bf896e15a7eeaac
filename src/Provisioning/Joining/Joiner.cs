using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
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
    private const string RecordFile = "join.json", VolumeFolder = "lost+found";
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(5);

    /// <summary>Returns whether a directory was filled with this token.</summary>
    public static bool HasJoined(JoinToken token, string directory) =>
        JoinRecord.Read(Path.Combine(directory, RecordFile)) is { Result.Outcome: not JoinOutcome.Waiting } record
        && record.Token == NameOf(token);

    /// <summary>Records the operator's word that the domain lists the keys of a directory that was filled with this token.</summary>
    public static void Confirm(JoinToken token, string directory)
    {
        var file = Path.Combine(directory, RecordFile);
        if (HasJoined(token, directory) && JoinRecord.Read(file) is { Result: { Outcome: not JoinOutcome.Repeated } result } record)
            Remember(record, result with { Outcome = JoinOutcome.InForce }, directory);
    }

    /// <summary>Generates keys, uses the token, and fills a directory. Continues an interrupted run with the same keys.</summary>
    /// <param name="token">The token.</param>
    /// <param name="directory">The directory.</param>
    /// <param name="offersWarden">Whether to generate and offer the keys of a start warden too.</param>
    /// <param name="time">The clock.</param>
    /// <param name="keepsWaiting">Gets each new reason to wait for the founding of a domain, and returns whether to wait.</param>
    /// <param name="cancel">Ends the attempt.</param>
    /// <exception cref="JoinException">It failed. New keys are kept only if the inviter may have accepted them.</exception>
    public static async Task<JoinResult> JoinAsync(
        JoinToken token, string directory, bool offersWarden, TimeProvider time, Func<string, bool> keepsWaiting, CancellationToken cancel)
    {
        var (file, keyFile) = (Path.Combine(directory, RecordFile), Path.Combine(directory, "key.pem"));
        var wardenFile = Path.Combine(directory, StartWardenFiles.OfferedKey);
        var (record, name, isNew) = (JoinRecord.Read(file), NameOf(token), !Directory.Exists(directory));
        if (HasJoined(token, directory)) return record!.Result!;
        var isTaken = record is not null
            ? record.Result is { Outcome: not JoinOutcome.Waiting } || record.Token.Split(' ')[0] != name.Split(' ')[0]
            : File.Exists(directory) || (!isNew && Directory.GetFileSystemEntries(directory)
                .Any(entry => Path.GetFileName(entry) is not (VolumeFolder or RecordFile + ".new")));
        if (isTaken)
        {
            throw new JoinException(
                $"{directory} {(record is null ? "exists and is not an empty directory" : "was filled with another token")}. " +
                "The token was not used.");
        }

        var keepsKeys = File.Exists(keyFile);
        if (record is null || !keepsKeys)
        {
            var (keys, pem) = MakeKeys(JoinToken.IsClient(token.Role));
            var (wardenKeys, wardenPem) = MakeKeys(isOperator: false);
            DomainFiles.MakeDirectory(directory);
            record = new JoinRecord(name, keys with { StartWarden = offersWarden ? wardenKeys : null }).Write(file);
            if (offersWarden) AtomicFile.Write(wardenFile, wardenPem, isPrivate: true);
            AtomicFile.Write(keyFile, pem, isPrivate: true); // First, so that a full disk does not waste the token.
        }

        if (record.Token != name) record = new(name, record.Keys);
        for (var reported = ""; ; await Task.Delay(PollInterval, cancel))
        {
            var isSent = false;
            string reason;
            try
            {
                var (result, missing) = await ExchangeAsync(token, record, directory, () => isSent = true, cancel);
                if (result is not null) return result;
                if (record.Result is null) record = (record with { Result = new("", "", JoinOutcome.Waiting) }).Write(file);
                (keepsKeys, reason) = (true, $"The domain starts when these have joined too: {missing}.");
            }
            catch (Exception e) when (JoinListener.IsConnectionError(e) && record.Result is not null && !cancel.IsCancellationRequested)
            {
                reason = $"Cannot get the files from {token.Address} ({CauseOf(e)}). If \"massif init\" has ended there, run it again.";
            }
            catch (Exception e) when (e is JoinException || JoinListener.IsConnectionError(e))
            {
                if (!keepsKeys && (e is JoinException || !isSent))
                {
                    File.Delete(keyFile);
                    File.Delete(wardenFile);
                    File.Delete(file);
                    if (isNew) Directory.Delete(directory);
                }

                if (e is JoinException || cancel.IsCancellationRequested) throw;
                throw new JoinException(
                    isSent ? $"Joining failed after the token was sent ({CauseOf(e)}). Try again, or ask for a new invitation."
                    : time.GetUtcNow() > token.Expires ? Invariant($"The token expired at {token.Expires:u}. Ask for a new invitation.")
                    : $"No invitation is waiting at {token.Address} ({CauseOf(e)}). Either the token has already been used, the " +
                        "invitation was cancelled, or this machine cannot reach that address.");
            }

            if (reason != reported && !keepsWaiting(reason)) return record.Result!;
            reported = reason;
        }
    }

    /// <summary>Stores the result of a second run, which succeeds only if the first has.</summary>
    private static JoinResult Remember(JoinRecord record, JoinResult result, string directory)
    {
        var again = result.Outcome == JoinOutcome.InForce ? result with { Outcome = JoinOutcome.Repeated } : result;
        (record with { Result = again }).Write(Path.Combine(directory, RecordFile));
        return result;
    }

    private static string NameOf(JoinToken token) =>
        $"{token.Role}/{token.Id} {Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token.ToString())))}";

    private static string CauseOf(Exception e) => e is OperationCanceledException ? "timeout" : e.Message.TrimEnd('.');

    internal static (JoinKeys Keys, string Pem) MakeKeys(bool isOperator)
    {
        if (isOperator)
        {
            using var own = OperatorKeys.Create();
            return (new(own.Tls.ExportSubjectPublicKeyInfo(), [], Bytes(own.Signature.PublicKey)), own.ExportPem());
        }

        using var node = NodeKeys.Create();
        return (new(node.Tls.ExportSubjectPublicKeyInfo(), Bytes(node.Public.Agreement), Bytes(node.Public.Signature)), node.ExportPem());
    }

    private static async Task<(JoinResult? Result, string? Missing)> ExchangeAsync(
        JoinToken token, JoinRecord record, string directory, Action onSending, CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        using var client = new TcpClient();
        timeout.CancelAfter(ConnectTimeout);
        await client.ConnectAsync(token.Address.Host, token.Address.Port, timeout.Token);
        await using var stream = new SslStream(client.GetStream());
        using var authority = await AuthenticateAsync(stream, token, timeout.Token);
        onSending();
        timeout.CancelAfter(ChangeTimeout);
        await JoinMessage.Request(token, record.Keys!).WriteAsync(stream, timeout.Token);
        var response = await JoinMessage.ReadAsync(stream, JoinMessage.LargeBytes, timeout.Token);
        if (response.Missing is not null) return (null, response.Missing);
        if (response.Files is not { } files) throw new JoinException(response.Error ?? "The inviter sent no files.");
        var result = Store(token, record.Keys!, files, authority, directory);
        result = Remember(record, result with { Outcome = response.Outcome ?? JoinOutcome.Unconfirmed }, directory);
        if (response.Outcome is not null) return (result, null);
        try
        {
            await new JoinMessage().WriteAsync(stream, timeout.Token);
            var outcome = (await JoinMessage.ReadAsync(stream, JoinMessage.SmallBytes, timeout.Token)).Outcome;
            return (Remember(record, result with { Outcome = outcome ?? JoinOutcome.Unconfirmed }, directory), null);
        }
        catch (Exception e) when (JoinListener.IsConnectionError(e))
        {
            return (result, null);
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
        else if (token.Role == DomainTrust.ConsoleRole)
        {
            File.WriteAllText(Path.Combine(directory, "console.yaml"), files.Settings);
            DomainFiles.MakeDirectory(Path.Combine(directory, "data"));
            if (files.Link is { } link) AtomicFile.Write(Path.Combine(directory, "data", NewOperator.LinkFile), link, isPrivate: true);
        }
        else if (files.Settings is { } settings)
        {
            if (files.Rules is { } rules) File.WriteAllText(Path.Combine(directory, "rules.yaml"), rules);
            File.WriteAllText(Path.Combine(directory, "node.yaml"), settings);
            DomainFiles.MakeDirectory(Path.Combine(directory, "data"));
            new DescriptionFiles(Path.Combine(directory, "data")).KeepInstalled(domain);
        }

        File.Delete(Path.Combine(directory, ComponentKeys.FileName)); // From an interrupted run.
        if (token.Role == YamlMap.Word(NodeRole.Edge)) ComponentKeys.Make(Path.Combine(directory, ComponentKeys.FileName));
        Sync(directory); // The domain changes as soon as this is confirmed, and nobody else has the keys.
        return new(domain.Name, fingerprint, JoinOutcome.Unconfirmed);
    }

    internal static void Sync(string directory)
    {
        foreach (var below in Directory.GetDirectories(directory).Where(one => Path.GetFileName(one) != VolumeFolder)) Sync(below);
        foreach (var path in Directory.GetFiles(directory))
        {
            using var file = File.OpenHandle(path, access: FileAccess.Write);
            file.Sync();
        }

        Storage.DirectoryEntries.Sync(directory);
        AtomicFile.SyncDirectory(Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(directory)))!);
    }

    internal static string? FingerprintIn(DomainDescription domain, JoinToken token, JoinKeys keys)
    {
        if (JoinToken.IsClient(token.Role))
        {
            var own = domain.AllOperators().FirstOrDefault(one => one.Id == token.Id && Bytes(one.Key).SequenceEqual(keys.Signature));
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
