using Broadsheet.Formats.Text;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>The language of a text that does not say.</summary>
public sealed class LanguageDetectorTests
{
    [Theory]
    [InlineData(
        "en",
        "The council of the town said that it was going to open the harbour for the first time in forty years."
    )]
    [InlineData(
        "de",
        "Der Rat der Stadt hat beschlossen, dass der Hafen nach vierzig Jahren wieder für die Schiffe geöffnet wird, und das ist nicht alles."
    )]
    [InlineData(
        "fr",
        "Le conseil de la ville a décidé que le port sera ouvert pour la première fois depuis quarante ans, et ce n’est pas tout."
    )]
    [InlineData(
        "es",
        "El consejo de la ciudad ha decidido que el puerto se abra por primera vez en cuarenta años, y no es todo lo que se dice."
    )]
    [InlineData(
        "it",
        "Il consiglio della città ha deciso che il porto sarà aperto per la prima volta in quarant’anni, e non è tutto."
    )]
    [InlineData(
        "pt",
        "O conselho da cidade decidiu que o porto não será aberto pela primeira vez em quarenta anos, mas os navios são mais do que isso."
    )]
    [InlineData(
        "nl",
        "De raad van de stad heeft besloten dat de haven voor het eerst in veertig jaar weer open gaat, en dat is niet alles."
    )]
    [InlineData(
        "tr",
        "Kent konseyi, limanın kırk yıl sonra ilk kez açılması için bir karar aldı ve bu karar daha çok gemi için de geçerli."
    )]
    [InlineData(
        "pl",
        "Rada miasta zdecydowała, że port zostanie otwarty po raz pierwszy od czterdziestu lat, ale to nie jest wszystko, co się stało."
    )]
    [InlineData("ru", "Совет города решил, что порт откроется впервые за сорок лет, и это не всё.")]
    [InlineData("uk", "Рада міста вирішила, що порт відкриється вперше за сорок років, і це ще не все, що їй відомо.")]
    [InlineData("fa", "شورای شهر تصمیم گرفت که بندر پس از چهل سال گشوده شود.")]
    [InlineData("ar", "قرر مجلس المدينة أن يفتح الميناء للمرة الأولى منذ أربعين سنة.")]
    [InlineData("ur", "شہر کی کونسل نے فیصلہ کیا ہے کہ بندرگاہ چالیس سال بعد دوبارہ کھولی جائے گی۔")]
    [InlineData("he", "מועצת העיר החליטה לפתוח את הנמל לראשונה זה ארבעים שנה.")]
    [InlineData("ja", "市議会は四十年ぶりに港を開くことを決めた。")]
    [InlineData("zh", "市议会决定四十年来首次开放港口。")]
    [InlineData("zh-Hant", "市議會決定四十年來首次開放港口，這對他們來說是個時機。")]
    [InlineData("ko", "시의회는 사십 년 만에 항구를 열기로 결정했다.")]
    [InlineData("el", "Το δημοτικό συμβούλιο αποφάσισε να ανοίξει το λιμάνι.")]
    [InlineData("hi", "नगर परिषद ने बंदरगाह खोलने का निर्णय लिया।")]
    [InlineData("kk", "Қала кеңесі қырық жылдан кейін портты қайта ашу туралы шешім қабылдады, бұл бір ғана қадам.")]
    [InlineData("mk", "Советот на градот одлучи дека пристаништето ќе се отвори во мај, по четириесет години.")]
    [InlineData("mr", "नगर परिषदेने बंदर पुन्हा उघडण्याचा निर्णय घेतला आहे आणि काम लवकरच सुरू होणार आहे.")]
    [InlineData("ne", "नगर परिषद्ले बन्दरगाह खोल्ने निर्णय गरेको छ र काम पनि सुरु भएको छ।")]
    [InlineData("en", "The café of the town was closed on Monday, as José Núñez said that it would be.")]
    [InlineData("ru", "Новый порт Selm открыт для грузовых судов")]
    public void A_language_is_detected_by_its_script_and_common_words(string language, string text) =>
        Assert.Equal(language, LanguageDetector.Detect(text));

    [Theory]
    [InlineData("")]
    [InlineData("12:0")]
    [InlineData("Lorem ipsum Bratwurst")]
    public void A_text_without_known_words_has_no_detected_language(string text) =>
        Assert.Null(LanguageDetector.Detect(text));

    [Theory]
    [InlineData("Хотын зөвлөл дөчин жилийн дараа боомтыг дахин нээхээр шийдвэрлэсэн бөгөөд ажил удахгүй эхэлнэ.")]
    [InlineData(
        "Gradsko vijeće je odlučilo da se luka otvori na proljeće, a radovi će trajati do jeseni i koštat će više od "
            + "devet milijuna."
    )]
    public void An_unknown_language_is_not_taken_for_its_neighbour(string text) =>
        Assert.Null(LanguageDetector.Detect(text));
}
