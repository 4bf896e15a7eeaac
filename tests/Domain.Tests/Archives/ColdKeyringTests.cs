namespace Massif.Domain.Tests.Archives;

public sealed class ColdKeyringTests : IDisposable
{
    private const string Url = "file:///srv/cold";

    private static readonly byte[] First = KeyOf(1), Second = KeyOf(2);

    private readonly string _root = Directory.CreateTempSubdirectory("massif-keys-").FullName;

    private ColdKeyring Keyring => ColdKeyring.In(_root);

    private string KeyFile => Path.Combine(_root, "cold.key");

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void Only_the_key_with_the_domains_fingerprint_encrypts()
    {
        var settings = new ColdSettings(Url, "") { Keyring = Keyring, OfDomain = StoreWith(First) };
        Keyring.Add([Second], null);
        Assert.Contains("no other core has supplied", Assert.Throws<IOException>(settings.ReadKeys).Message, StringComparison.Ordinal);
        Keyring.Add([Second, First], null);
        Assert.Equal([First, Second], settings.ReadKeys());
        if (!OperatingSystem.IsWindows()) Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Keyring.Path));
    }

    [Fact]
    public void A_key_file_is_used_until_the_domain_retires_its_key_and_is_not_needed_on_a_new_machine()
    {
        File.WriteAllText(KeyFile, Convert.ToHexString(First));
        Keyring.Add([Second], null);
        var settings = new ColdSettings(Url, KeyFile) { Keyring = Keyring, OfDomain = StoreWith(Second) };
        Assert.Equal([First, Second], settings.ReadKeys());
        Assert.Equal([Second, First], (settings with { OfDomain = StoreWith(Second, First) }).ReadKeys());

        File.Delete(KeyFile);
        Assert.Equal([Second], settings.ReadKeys());
        Assert.Throws<IOException>((settings with { Url = "file:///srv/own" }).ReadKeys);
    }

    [Fact]
    public void Other_keys_never_push_out_those_of_the_domain()
    {
        Keyring.Add([First], null);
        Assert.Equal(1, Keyring.Add(Enumerable.Range(2, ColdKeyring.MaxKeys).Select(KeyOf), StoreWith(First)));
        Assert.Equal(ColdKeyring.MaxKeys, Keyring.Read().Count);
        Assert.Equal(First, Keyring.Read()[^1]);
    }

    private static byte[] KeyOf(int number) => System.Security.Cryptography.SHA256.HashData(BitConverter.GetBytes(number));

    private static DomainColdStore StoreWith(byte[] key, params byte[][] old) =>
        new(Url, ColdKeys.FingerprintOf(key)) { OldKeys = [.. old.Select(ColdKeys.FingerprintOf)] };
}
