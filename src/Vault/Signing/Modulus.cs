using System.Numerics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Massif.Vault.Signing;

/// <summary>Arithmetic modulo an odd number, through libcrypto. <see cref="BigInteger.ModPow"/> is slower and leaks its exponent.</summary>
internal sealed unsafe class Modulus(BigInteger value)
{
    private static readonly nint Library = Load();
    private static readonly delegate* unmanaged<byte*, int, nint, nint> FromBytes =
        (delegate* unmanaged<byte*, int, nint, nint>)Export("BN_bin2bn");

    private static readonly delegate* unmanaged<nint, byte*, int, int> ToBytes =
        (delegate* unmanaged<nint, byte*, int, int>)Export("BN_bn2binpad");

    private static readonly delegate* unmanaged<nint, nint, nint, nint, nint, nint, int> ModExp =
        (delegate* unmanaged<nint, nint, nint, nint, nint, nint, int>)Export("BN_mod_exp_mont_consttime");

    private static readonly delegate* unmanaged<nint, nint, nint, nint, nint> ModInverse =
        (delegate* unmanaged<nint, nint, nint, nint, nint>)Export("BN_mod_inverse");

    private static readonly delegate* unmanaged<nint, void> Free = (delegate* unmanaged<nint, void>)Export("BN_clear_free");
    private static readonly delegate* unmanaged<nint> NewContext = (delegate* unmanaged<nint>)Export("BN_CTX_new");
    private static readonly delegate* unmanaged<nint, void> FreeContext = (delegate* unmanaged<nint, void>)Export("BN_CTX_free");
    private static readonly delegate* unmanaged<void> ClearErrors = (delegate* unmanaged<void>)Export("ERR_clear_error");

    public BigInteger Value => value;

    /// <summary>Gets the size in bytes.</summary>
    public int Size => value.GetByteCount(isUnsigned: true);

    public static BigInteger Read(ReadOnlySpan<byte> bytes) => new(bytes, isUnsigned: true, isBigEndian: true);

    public static byte[] Write(BigInteger number, int size)
    {
        var bytes = new byte[size];
        number.TryWriteBytes(bytes.AsSpan(size - number.GetByteCount(isUnsigned: true)), out _, isUnsigned: true, isBigEndian: true);
        return bytes;
    }

    public byte[] Write(BigInteger number) => Write(number, Size);

    public bool IsUnit(BigInteger number) => number > 0 && number < value && BigInteger.GreatestCommonDivisor(number, value).IsOne;

    /// <summary>Exponentiates in a time that depends only on the exponent's length and sign. A negative one requires a unit.</summary>
    public BigInteger Pow(BigInteger number, BigInteger exponent)
    {
        var (context, result, a, p, m) = (NewContext(), Import(0), Import(number), Import(BigInteger.Abs(exponent)), Import(value));
        var bytes = new byte[Size];
        try
        {
            fixed (byte* output = bytes)
            {
                if (context != 0 && result != 0 && a != 0 && p != 0 && m != 0
                    && ModExp(result, a, p, m, context, 0) == 1
                    && (exponent.Sign >= 0 || ModInverse(a, result, m, context) != 0)
                    && ToBytes(exponent.Sign >= 0 ? result : a, output, bytes.Length) == bytes.Length)
                {
                    return Read(bytes);
                }
            }

            ClearErrors(); // TLS connections on this thread read the same error queue.
            throw new CryptographicException("Modular exponentiation failed in libcrypto.");
        }
        finally
        {
            foreach (var allocated in (ReadOnlySpan<nint>)[result, a, p, m]) Free(allocated);
            FreeContext(context);
        }
    }

    private static nint Import(BigInteger number)
    {
        var bytes = number.ToByteArray(isUnsigned: true, isBigEndian: true);
        fixed (byte* input = bytes)
        {
            var imported = FromBytes(input, bytes.Length, 0);
            CryptographicOperations.ZeroMemory(bytes);
            return imported;
        }
    }

    private static nint Export(string name) => NativeLibrary.GetExport(Library, name);

    /// <summary>Opens the version of libcrypto that .NET has already loaded.</summary>
    private static nint Load()
    {
        var major = OperatingSystem.IsLinux() ? SafeEvpPKeyHandle.OpenSslVersion >> 28 : throw new PlatformNotSupportedException();
        return NativeLibrary.Load(major == 1 ? "libcrypto.so.1.1" : FormattableString.Invariant($"libcrypto.so.{major}"));
    }
}
