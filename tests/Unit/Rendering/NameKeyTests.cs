using System.Text;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Names of topics and authors that are one, and names that only look so.</summary>
public sealed class NameKeyTests
{
    private const string LongStart = "Inquiry into the closing of the old bridge over the river Ell, part ";

    [Theory]
    [InlineData("C", "C++", "C#", "C+", "C-", "C*")]
    [InlineData("Canal", "Canal+")]
    [InlineData("NET", ".NET")]
    [InlineData("5", "5%", "$5", "£5", "5 €", "-5", "5+")]
    [InlineData("año", "ano")]
    [InlineData("pêche", "péché")]
    [InlineData("Lê Văn", "Lệ Vân", "Le Van")]
    [InlineData("Søren Møller", "Sören Möller", "Soren Moller")]
    [InlineData("sınır", "sinir")]
    [InlineData("мой", "мои")]
    [InlineData("かき", "かぎ")]
    [InlineData("कल", "काल")]
    [InlineData("二〇二四", "二二四", "二 二四")]
    [InlineData("Cup 🇫🇷", "Cup 🇩🇪", "Cup", "Cup ⚽")]
    [InlineData(LongStart + "one", LongStart + "two")]
    public void Different_names_have_different_keys(params string[] names) =>
        Assert.Distinct(names.Select(NameKey.Create));

    [Theory]
    [InlineData("Zoë Ames", "ZOË AMES", "Zoe\u0308 Ames", " Zoë\u00A0 Ames", "Zoë\u3000Ames\u200F")]
    [InlineData("AI 2", "ＡＩ　２", "ai-2", "AI\u20112", "AI ²")]
    [InlineData("ガス", "ｶﾞｽ", "カ\u3099ス")]
    [InlineData("O'Dea", "O’Dea", "O‘Dea", "OʼDea", "O´Dea", "O`Dea")]
    [InlineData("Hafenstraße", "HAFENSTRASSE", "Hafen\u00ADstraße", "HAFENSTRAẞE")]
    [InlineData("Κόσμος", "ΚΟΣΜΟΣ", "κόσμος")]
    [InlineData("İzmir", "İZMİR", "izmir", "Izmir", "i\u0307zmir")]
    [InlineData("Işık", "IŞIK", "ışık")]
    [InlineData("Пётр", "Петр")]
    [InlineData("Timișoara", "Timişoara")]
    [InlineData("\u06A9\u0648\u06CC\u062A", "\u0643\u0648\u064A\u062A", "\u0643\u064F\u0648\u0640\u064A\u062A")]
    [InlineData("\u0627\u06CC\u0631\u0627\u0646 1404", "\u0625\u064A\u0631\u0627\u0646 \u06F1\u06F4\u06F0\u06F4")]
    [InlineData("\u05E9\u05DC\u05D5\u05DD", "\u05E9\u05B8\u05C1\u05DC\u05D5\u05B9\u05DD")]
    [InlineData("C#", "c＃", "C♯")]
    [InlineData("Owls", "#Owls", "Owls!", "“Owls”", "Owls™")]
    [InlineData("I ❤ Ell", "I❤\uFE0FEll")]
    public void Spellings_of_one_name_have_one_key(params string[] names) =>
        Assert.Single(names.Select(NameKey.Create).Distinct());

    [Theory]
    [InlineData("Mara Velde")]
    [InlineData("Ships & boats, 1914-18")]
    [InlineData("J. K. O'Dea")]
    [InlineData("C++ and C#")]
    [InlineData("Wind- und Wasserkraft")]
    [InlineData("Россия 東京 भारत")]
    public void The_key_of_a_plain_name_is_its_slug(string name) =>
        Assert.Equal(Slug.Create(name), NameKey.Create(name));

    // Otherwise a link to a topic would not find its page.
    [Fact]
    public void A_key_is_its_own_key()
    {
        var names = Enumerable
            .Range(0, 0x20000)
            .Where(Rune.IsValid)
            .Select(char.ConvertFromUtf32)
            .SelectMany(letter => new[] { letter, $"a{letter}b" })
            .Concat(Enumerable.Range(45, 10).Select(length => new string('σ', length) + " 😀😀 " + LongStart));
        Assert.Empty(
            names
                .Select(NameKey.Create)
                .Where(key => key.Length > Slug.MaxNameLength || NameKey.Create(key) != key)
                .Select(Uri.EscapeDataString)
        );
    }
}
