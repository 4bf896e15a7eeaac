using System.Globalization;
using System.Security.Cryptography;
using System.Threading.RateLimiting;
using Massif.WebConsole.Access;
using NSec.Cryptography;

namespace Massif.WebConsole;

/// <summary>Hashes passwords with Argon2id, as the second choice of RFC 9106 section 4 says: 64 MiB and 3 passes.</summary>
/// <remarks>
/// A hash is text in the usual form <c>$argon2id$v=19$m=65536,t=3,p=1$SALT$HASH</c>. Each takes 64 MiB and a tenth of a second, so only two
/// are calculated at once, and <see cref="WaitingMax"/> may wait: whoever sends passwords cannot take the memory of the machine.
/// </remarks>
internal sealed class Passwords : IDisposable
{
    /// <summary>Fewest characters.</summary>
    public const int LengthMin = 12;

    private const int LengthMax = 1_000;
    private const int WaitingMax = 50;
    private const int HashBytes = 32;
    private const int SaltBytes = 16;
    private const string Form = "$argon2id$v=19$m=65536,t=3,p=1$";

    // libsodium calculates with one thread only.
    private static readonly Argon2id Algorithm = PasswordBasedKeyDerivationAlgorithm.Argon2id(
        new Argon2Parameters { DegreeOfParallelism = 1, MemorySize = 65_536, NumberOfPasses = 3 });

    private readonly ConcurrencyLimiter _limiter = new(
        new() { PermitLimit = 2, QueueLimit = WaitingMax, QueueProcessingOrder = QueueProcessingOrder.OldestFirst });

    private readonly SharedSlots _waiting = new(WaitingMax, maxPerParty: WaitingMax / 2);

    /// <summary>Returns why a text cannot be a new password; null if it can.</summary>
    public static string? ErrorIn(string password, string name) => password switch
    {
        { Length: < LengthMin } => string.Create(CultureInfo.InvariantCulture, $"The password must have at least {LengthMin} characters."),
        { Length: > LengthMax } => string.Create(CultureInfo.InvariantCulture, $"The password must have at most {LengthMax} characters."),
        _ when password.Distinct().Count() < 5 => "This password is too easy to guess: it has too few distinct characters.",
        _ when name.Length > 3 && password.Contains(name, StringComparison.OrdinalIgnoreCase) =>
            "This password is too easy to guess: it contains the user name.",
        _ => null,
    };

    /// <summary>Waits for its turn to calculate a hash. Returns null if too many wait already, in all or of this party.</summary>
    /// <param name="party">The user, or else the address.</param>
    /// <param name="cancel">Ends the wait.</param>
    public async Task<IDisposable?> EnterAsync(string party, CancellationToken cancel)
    {
        using var place = _waiting.TryTake(party);
        if (place is null) return null;
        var turn = await _limiter.AcquireAsync(1, cancel);
        return turn.IsAcquired ? turn : null;
    }

    /// <summary>Returns the hash of a new password. Call it after <see cref="EnterAsync"/>.</summary>
    public static string Hash(string password)
    {
        var salt = RandomNumberGenerator.GetBytes(SaltBytes);
        return $"{Form}{Text(salt)}${Text(Algorithm.DeriveBytes(password, salt, HashBytes))}";
    }

    /// <summary>
    /// Returns whether a password has this hash. Without a hash it is false and takes as long, so that nobody learns who has an account.
    /// Call it after <see cref="EnterAsync"/>.
    /// </summary>
    public static bool Is(string password, string? hash)
    {
        var parts = hash?.StartsWith(Form, StringComparison.Ordinal) == true ? hash[Form.Length..].Split('$') : null;
        var salt = parts is null ? new byte[SaltBytes] : Bytes(parts[0]);
        var found = Algorithm.DeriveBytes(password.Length > LengthMax ? "" : password, salt, HashBytes);
        return parts is not null && CryptographicOperations.FixedTimeEquals(found, Bytes(parts[1]));
    }

    /// <inheritdoc />
    public void Dispose() => _limiter.Dispose();

    // Base64 without the signs at its end, as this form wants it.
    private static string Text(byte[] bytes) => Convert.ToBase64String(bytes).TrimEnd('=');

    private static byte[] Bytes(string text) => Convert.FromBase64String(text.PadRight((text.Length + 3) / 4 * 4, '='));
}
