using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

[assembly: DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]

namespace Massif.Vault.Sharing;

/// <summary>The group ristretto255 (RFC 9496) and its scalars, from libsodium. Both are encoded in 32 bytes.</summary>
internal static class Ristretto
{
    public const int Bytes = 32;

    private const string Library = "libsodium";

    private static readonly bool IsInitialized = Initialize() >= 0;

    public static byte[] Generator { get; } = Base(Scalar(1));

    /// <summary>Returns whether the bytes encode an element other than the identity.</summary>
    public static bool IsPoint(byte[] point) =>
        point is { Length: Bytes } and [.., < 0x80] && point.AsSpan().ContainsAnyExcept((byte)0) && IsValidPoint(point) == 1;

    public static bool IsScalar(byte[] scalar) => scalar.Length == Bytes && Same(scalar, Reduce([.. scalar, .. new byte[Bytes]]));

    public static bool Same(byte[] left, byte[] right) => CryptographicOperations.FixedTimeEquals(left, right);

    /// <summary>Returns SHA-512 of a purpose and parts, each with its length.</summary>
    public static byte[] Hash(string purpose, params ReadOnlySpan<byte[]> parts)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA512);
        Span<byte> length = stackalloc byte[sizeof(int)];
        foreach (var part in (byte[][])[Encoding.UTF8.GetBytes($"massif custody 1 {purpose}"), .. parts])
        {
            BinaryPrimitives.WriteInt32LittleEndian(length, part.Length);
            hash.AppendData(length);
            hash.AppendData(part);
        }

        return hash.GetHashAndReset();
    }

    public static byte[] HashToScalar(string purpose, params ReadOnlySpan<byte[]> parts) => Reduce(Hash(purpose, parts));

    public static byte[] HashToPoint(string purpose, byte[] data) => Result(point => Require(FromHash(point, Hash(purpose, data)) == 0));

    public static byte[] Scalar(long value) => Result(scalar => BinaryPrimitives.WriteInt64LittleEndian(scalar, value));

    public static byte[] Sum(byte[] left, byte[] right) => Result(sum => ScalarAdd(sum, Sized(left), Sized(right)));

    public static byte[] Difference(byte[] left, byte[] right) => Result(rest => ScalarSubtract(rest, Sized(left), Sized(right)));

    public static byte[] Product(byte[] left, byte[] right) => Result(product => ScalarMultiply(product, Sized(left), Sized(right)));

    public static byte[] Inverse(byte[] scalar) => Result(inverse => Require(ScalarInvert(inverse, Sized(scalar)) == 0));

    public static byte[] Add(byte[] left, byte[] right) => Result(sum => Require(PointAdd(sum, Sized(left), Sized(right)) == 0));

    // libsodium reports an identity result as an error, but a faulty party can cause one, and it is a valid intermediate value.
    public static byte[] Base(byte[] scalar) => Result(point => _ = MultiplyBase(point, Sized(scalar)));

    public static byte[] Times(byte[] scalar, byte[] point) =>
        Result(product => Require(Multiply(product, Sized(scalar), Sized(point)) == 0 || IsValidPoint(point) == 1));

    private static byte[] Reduce(byte[] wide) => Result(scalar => ScalarReduce(scalar, wide));

    private static byte[] Result(Action<byte[]> write)
    {
        if (!IsInitialized) throw new CryptographicException("libsodium cannot be initialized.");
        var result = new byte[Bytes];
        write(result);
        return result;
    }

    private static byte[] Sized(byte[] value)
    {
        Require(value.Length == Bytes);
        return value;
    }

    private static void Require(bool isValid)
    {
        if (!isValid) throw new CryptographicException("The value is not a valid ristretto255 element or scalar.");
    }

    [DllImport(Library, EntryPoint = "sodium_init")]
    private static extern int Initialize();

    [DllImport(Library, EntryPoint = "crypto_core_ristretto255_is_valid_point")]
    private static extern int IsValidPoint(byte[] point);

    [DllImport(Library, EntryPoint = "crypto_core_ristretto255_from_hash")]
    private static extern int FromHash([Out] byte[] result, byte[] hash);

    [DllImport(Library, EntryPoint = "crypto_core_ristretto255_add")]
    private static extern int PointAdd([Out] byte[] result, byte[] left, byte[] right);

    [DllImport(Library, EntryPoint = "crypto_scalarmult_ristretto255")]
    private static extern int Multiply([Out] byte[] result, byte[] scalar, byte[] point);

    [DllImport(Library, EntryPoint = "crypto_scalarmult_ristretto255_base")]
    private static extern int MultiplyBase([Out] byte[] result, byte[] scalar);

    [DllImport(Library, EntryPoint = "crypto_core_ristretto255_scalar_reduce")]
    private static extern void ScalarReduce([Out] byte[] result, byte[] wide);

    [DllImport(Library, EntryPoint = "crypto_core_ristretto255_scalar_add")]
    private static extern void ScalarAdd([Out] byte[] result, byte[] left, byte[] right);

    [DllImport(Library, EntryPoint = "crypto_core_ristretto255_scalar_sub")]
    private static extern void ScalarSubtract([Out] byte[] result, byte[] left, byte[] right);

    [DllImport(Library, EntryPoint = "crypto_core_ristretto255_scalar_mul")]
    private static extern void ScalarMultiply([Out] byte[] result, byte[] left, byte[] right);

    [DllImport(Library, EntryPoint = "crypto_core_ristretto255_scalar_invert")]
    private static extern int ScalarInvert([Out] byte[] result, byte[] scalar);
}
