using System.CommandLine;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Storage;
using NSec.Cryptography;

namespace Massif.Cli;

/// <summary><c>massif topic client add</c> and <c>reset</c>: issues credentials. Only hashes and public keys reach the cores.</summary>
internal sealed class ClientCredentials(TopicAction action)
{
    private const string Alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private const int PasswordLength = 32; // 190 bits, so a plain hash cannot be reversed by guessing.

    private readonly Argument<string[]> _names = new("NAME")
    {
        Description = $"The clients' MQTT user names: {TopicRules.ClientNameForm}.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string?> _certificate = TopicOptions.File(
        "--certificate", "Authenticate by the key of this TLS certificate instead of a password.");

    private readonly Option<string?> _newKeys = new("--new-keys")
    {
        Description = "Generate a signing key and an encryption key, and write both to DIR/NAME.pem with mode 0600.",
        HelpName = "DIR",
    };

    private readonly Option<string?> _signing = TopicOptions.File("--signing-key", "The client's own Ed25519 public key, in PEM.");
    private readonly Option<string?> _encryption = TopicOptions.File("--encryption-key", "The client's own X25519 public key, in PEM.");
    private readonly Option<bool> _json = new("--json") { Description = "Print one JSON object per client, with its name and password." };

    /// <summary>Creates the command.</summary>
    public Command Create(string name, string description) => SessionCommand.Bind(
        new Command(name, description) { _names, _certificate, _newKeys, _signing, _encryption, _json }
            .Exclusive(_newKeys, _signing).Exclusive(_newKeys, _encryption),
        RunAsync);

    private static string? ReadCertificate(string file, ConfigErrors errors)
    {
        try
        {
            using var certificate = X509CertificateLoader.LoadCertificate(File.ReadAllBytes(file));
            return Convert.ToHexStringLower(SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo()));
        }
        catch (CryptographicException)
        {
            errors.Add(file, 0, "", "is not an X.509 certificate in PEM or DER");
            return null;
        }
    }

    private async Task<int> RunAsync(ParseResult parse, DomainSession session, CancellationToken cancel)
    {
        var table = await TopicOperations.ReadAsync(session, cancel);
        var (names, directory, errors) = (parse.GetValue(_names)!, parse.GetValue(_newKeys), new ConfigErrors());
        var supplied = new ClientEdit(
            action, "", null,
            parse.GetValue(_certificate) is { } certificate ? ReadCertificate(certificate, errors) : null,
            parse.GetValue(_signing) is { } signing ? ClientKeys.ReadPublic(signing, SignatureAlgorithm.Ed25519, errors) : null,
            parse.GetValue(_encryption) is { } encryption ? ClientKeys.ReadPublic(encryption, KeyAgreementAlgorithm.X25519, errors) : null);
        errors.ThrowIfAny();
        if (directory is "") throw TopicOperations.Reject("--new-keys is empty");
        if (names.Length > 1 && supplied != new ClientEdit(action, ""))
            throw TopicOperations.Reject("a certificate or key belongs to one client");
        var issued = names.Select(name => Issue(supplied with { Name = name }, directory)).ToList();
        var decision = new TopicDecision([.. issued.Select(one => one.Edit)], []);
        TopicOperations.Plan(session.Domain, table, decision);
        if (issued.Find(one => Path.Exists(one.KeyFile)) is { } taken) throw TopicOperations.Reject($"{taken.KeyFile} already exists");
        session.StopIfDryRun(TopicChanges.All(decision).Select(ChangeWording.Of));

        // The keys are stored first, so that the table never has a key whose private part is lost.
        if (directory is not null) OwnerOnly.CreateDirectory(directory);
        foreach (var one in issued) one.WriteKeys();
        var code = await Report.StepAsync(
            parse, () => session.DecideAsync(TopicTable.DecisionKind, $"{decision}", cancel), parse.GetValue(_json));
        if (code is ExitCodes.Ok or ExitCodes.Proposed) Print(parse, session, issued);
        else if (directory is not null) session.Say($"The new keys remain in {directory}. Delete them before you try again.");
        return code;
    }

    private Issued Issue(ClientEdit edit, string? directory)
    {
        var hasKeys = (directory ?? edit.SigningKey ?? edit.EncryptionKey) is not null;
        var removed = action == TopicAction.Add ? null : "";
        string? password = null;
        if (edit.CertificateKeySha256 is not null)
        {
            edit = edit with { PasswordSha256 = removed };
        }
        else if (action == TopicAction.Add || !hasKeys)
        {
            password = SecretText.Prefix + RandomNumberGenerator.GetString(Alphabet, PasswordLength);
            edit = edit with { PasswordSha256 = MessageProtection.Hash(Encoding.ASCII.GetBytes(password)), CertificateKeySha256 = removed };
        }

        if (directory is null) return new(edit, password, null, "");
        var (signing, encryption) = (ClientKeys.Generate(SignatureAlgorithm.Ed25519), ClientKeys.Generate(KeyAgreementAlgorithm.X25519));
        edit = edit with { SigningKey = signing.Public, EncryptionKey = encryption.Public };
        return new(edit, password, Path.Combine(directory, $"{edit.Name}.pem"), signing.Pem + encryption.Pem);
    }

    private void Print(ParseResult parse, DomainSession session, List<Issued> issued)
    {
        if (parse.GetValue(_json))
        {
            foreach (var one in issued) Output.PrintJson(parse, new { name = one.Edit.Name, password = one.Password, keys = one.KeyFile });
            return;
        }

        var table = new TextTable("CLIENT", "PASSWORD", "CERTIFICATE KEY (SHA-256)", "KEYS");
        foreach (var one in issued) table.Row(one.Edit.Name, one.Password ?? "", one.Edit.CertificateKeySha256 ?? "", one.KeyFile ?? "");
        table.Print(parse);
        if (issued[0].Password is not null) session.Say("Passwords are not stored and cannot be shown again.");
    }

    private sealed record Issued(ClientEdit Edit, string? Password, string? KeyFile, string Pem)
    {
        public void WriteKeys()
        {
            if (KeyFile is null) return;
            using var file = OwnerOnly.CreateFile(KeyFile);
            file.Write(Encoding.ASCII.GetBytes(Pem));
            file.Sync();
        }
    }
}
