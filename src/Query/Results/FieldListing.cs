using System.Buffers;
using System.Text.Json;
using Massif.Events;
using Massif.Query.Stages;

namespace Massif.Query.Results;

/// <summary>Merges the fields that slices have found. With a sample, a first pass finds where it begins, newest slice first.</summary>
/// <param name="top">The most values of each field.</param>
/// <param name="sample">The number of the newest events that count; null for all.</param>
public sealed class FieldListing(int top, int? sample) : PartialResult
{
    private readonly Dictionary<DomainMark, FeedPlace> _beforeSamples = []; // Each domain has a sample of its own.
    private FieldCensus _census = new(isSliced: true);
    private byte[] _firstPass = [];
    private bool _isFindingSample = sample is not null, _isShare, _isLaterPass;
    private int _sampled;
    private FeedPlace? _beforeSample;

    /// <inheritdoc />
    public override ReadOnlySpan<byte> FirstPass => _firstPass;

    /// <inheritdoc />
    public override bool MayEndEarly => _isFindingSample;

    /// <inheritdoc />
    public override bool IsComplete => _isFindingSample && _beforeSample is not null;

    /// <inheritdoc />
    public override ulong FirstPosition => _beforeSample?.Position ?? 0;

    /// <summary>Returns the part of the pass that finds the sample, from the places of a slice's newest events.</summary>
    public static byte[] ToPart(IEnumerable<FeedPlace> newest)
    {
        var part = new ArrayBufferWriter<byte>();
        part.WriteList([.. newest.OrderDescending()], (FeedPlace place) => Write(part, place));
        return part.WrittenSpan.ToArray();
    }

    /// <summary>Returns an empty census for a slice in a later pass, and the place after which events count.</summary>
    /// <exception cref="SearchException">The pass is not one that <see cref="NextPass"/> returns.</exception>
    public static (FieldCensus Census, FeedPlace? BeforeSample) BeginPass(ReadOnlySpan<byte> pass)
    {
        try
        {
            var reader = new BinaryFormReader(pass);
            FeedPlace? beforeSample = reader.ReadFlag() ? ReadPlace(ref reader) : null;
            return (FieldCensus.ForPass(ref reader), beforeSample);
        }
        catch (FormatException)
        {
            throw new SearchException("pass does not belong to this search");
        }
    }

    /// <inheritdoc />
    public override void Merge(ReadOnlySpan<byte> part)
    {
        if (!_isFindingSample)
        {
            _census.Merge(part);
            return;
        }

        var reader = new BinaryFormReader(part);
        for (var left = reader.ReadInt32(); left > 0 && _beforeSample is null; left--)
        {
            var place = ReadPlace(ref reader);
            if (_sampled++ == sample) _beforeSample = place;
        }
    }

    /// <inheritdoc />
    public override byte[]? NextPass()
    {
        if (!_isFindingSample && (_isShare || !_census.NeedsAnotherPass())) return null;
        (_isFindingSample, _isLaterPass) = (false, true);
        return PassAfter(_beforeSample);
    }

    /// <inheritdoc />
    public override PartialResult ShareOf(DomainMark domain)
    {
        if (!_isLaterPass) return new FieldListing(top, sample) { _isShare = true };
        var pass = PassAfter(_beforeSamples.TryGetValue(domain, out var place) ? place : null);
        var (census, before) = BeginPass(pass);
        return new FieldListing(top, sample: null) { _isShare = true, _firstPass = pass, _census = census, _beforeSample = before };
    }

    /// <inheritdoc />
    public override void Add(PartialResult share, DomainMark domain)
    {
        var own = (FieldListing)share;
        _isFindingSample = false;
        _census.Merge(own._census.ToPart());
        if (own._beforeSample is { } place) _beforeSamples[domain] = place;
    }

    /// <inheritdoc />
    public override void Write(Utf8JsonWriter json, Func<bool> isFull) =>
        _census.Write(json, top, isSample: _beforeSample is not null || _beforeSamples.Count > 0);

    private byte[] PassAfter(FeedPlace? beforeSample)
    {
        var pass = new ArrayBufferWriter<byte>();
        pass.WriteFlag(beforeSample is not null);
        if (beforeSample is { } place) Write(pass, place);
        _census.WritePass(pass);
        return pass.WrittenSpan.ToArray();
    }

    private static void Write(IBufferWriter<byte> destination, FeedPlace place)
    {
        destination.WriteVariable(place.Position);
        destination.WriteVariable((ulong)place.Index);
    }

    private static FeedPlace ReadPlace(ref BinaryFormReader reader) => new(reader.ReadVariable(), (int)reader.ReadVariable());
}
