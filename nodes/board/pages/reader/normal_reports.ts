// The standard report templates, in French. Each part has the sentence of a normal report.
//
// No text names a side: the read-back warns of a report that names only the opposite side, and a
// side in the template would hide that. The texts stay within Latin-1, which every hospital can read.

/** A heading of the findings, and its normal sentence. */
export type Part = [label: string, normal: string];

export interface NormalReport {
  /** The protocols' codes, without their versions. */
  protocols: string[];
  modality: string;
  region: string;
  /** Also used for any other protocol of its modality and region, so it assumes no injection. */
  isFallback?: boolean;
  parts: Part[];
  conclusion: string;
}

const brainCt: Part[] = [
  [
    'Parenchyme',
    "pas d'hémorragie ni d'anomalie de densité, à l'étage sus-tentoriel comme en fosse postérieure. Différenciation substance blanche - substance grise conservée.",
  ],
  [
    'Espaces péricérébraux',
    "pas de collection sous-durale ou extradurale. Pas d'hémorragie sous-arachnoïdienne.",
  ],
  [
    'Ventricules et ligne médiane',
    "système ventriculaire de taille normale pour l'âge. Structures médianes en place, citernes de la base libres.",
  ],
];
const skull: Part = [
  'Os et sinus',
  'pas de lésion de la voûte ni de la base du crâne. Sinus et mastoïdes aérés.',
];
const neckArteries: Part = [
  'Troncs supra-aortiques',
  'artères carotides et vertébrales perméables, sans sténose significative ni signe de dissection.',
];
const brainMr: Part[] = [
  ['Diffusion', "pas d'hypersignal ni de restriction de la diffusion."],
  ['FLAIR', "pas d'anomalie de signal du parenchyme ni des espaces sous-arachnoïdiens."],
];
const lungsCt: Part[] = [
  [
    'Parenchyme pulmonaire',
    'pas de condensation, de verre dépoli ni de nodule suspect. Trachée et bronches libres.',
  ],
  ['Plèvre', "pas d'épanchement ni de pneumothorax."],
  ['Médiastin', "pas d'adénomégalie. Pas d'épanchement péricardique."],
];
const bones: Part = ['Os', 'pas de fracture ni de lésion osseuse suspecte.'];
const peritoneum: Part = ['Péritoine', "pas d'épanchement, de collection ni de pneumopéritoine."];
const lungBases: Part = ['Bases pulmonaires', "pas de condensation ni d'épanchement pleural."];
export const segmentLabel = 'Segment exploré';
const spineLevel: Part = [segmentLabel, 'rachis [segment].'];
const alignment: Part = ['Alignement', 'courbures conservées, pas de listhésis.'];
const limbSegment: Part = [segmentLabel, '[segment et côté].'];

export const normalReports: NormalReport[] = [
  {
    protocols: ['CRANE-TDM'],
    modality: 'CT',
    region: 'head',
    isFallback: true,
    parts: [...brainCt, skull],
    conclusion: "Pas d'anomalie intracrânienne décelée, en particulier pas d'hémorragie ni d'effet de masse.",
  },
  {
    protocols: ['ENFANT-TDM'],
    modality: 'CT',
    region: 'head',
    parts: [
      ...brainCt,
      [
        'Os et sutures',
        "pas de fracture de la voûte ni de la base du crâne. Sutures d'aspect normal pour l'âge.",
      ],
      ['Parties molles', "pas d'hématome du scalp."],
    ],
    conclusion: "TDM cérébrale normale pour l'âge : pas de lésion intracrânienne ni de fracture.",
  },
  {
    protocols: ['AVC-TDM'],
    modality: 'CT',
    region: 'head',
    parts: [
      [
        'Parenchyme',
        "pas d'hémorragie. Pas de signe précoce d'ischémie (score ASPECTS à 10). Pas d'artère spontanément hyperdense.",
      ],
      ...brainCt.slice(1),
      neckArteries,
      [
        'Artères intracrâniennes',
        "pas d'occlusion ni de sténose des artères du polygone de Willis, de leurs branches proximales ou du tronc basilaire.",
      ],
      ['Perfusion', "pas d'asymétrie des cartographies de temps, de débit ni de volume sanguin cérébral."],
    ],
    conclusion:
      "Pas d'hémorragie, d'occlusion artérielle proximale ni de trouble de la perfusion. Une TDM normale n'élimine pas un infarctus récent de petite taille.",
  },
  {
    protocols: ['CEPH-BRUTALE'],
    modality: 'CT',
    region: 'head',
    parts: [
      ...brainCt,
      neckArteries,
      [
        'Artères intracrâniennes',
        "pas d'anévrisme, de malformation vasculaire ni d'irrégularité de calibre.",
      ],
      ['Sinus veineux', 'pas de signe de thrombose.'],
      skull,
    ],
    conclusion:
      "Pas d'hémorragie sous-arachnoïdienne, d'anévrisme ni de dissection décelés. Une TDM normale n'élimine pas une hémorragie sous-arachnoïdienne vue tardivement ni un syndrome de vasoconstriction cérébrale réversible.",
  },
  {
    protocols: ['AVC-IRM'],
    modality: 'MR',
    region: 'head',
    parts: [
      ...brainMr,
      ['T2*', "pas d'hémorragie, de microsaignement ni de thrombus visible."],
      ['Angio-IRM (TOF)', "pas d'occlusion ni de sténose des artères du polygone de Willis."],
      brainCt[2],
    ],
    conclusion: "Pas d'accident ischémique récent, d'hémorragie ni d'occlusion artérielle proximale.",
  },
  {
    protocols: [],
    modality: 'MR',
    region: 'head',
    isFallback: true,
    parts: [
      ['Parenchyme', "pas d'anomalie de signal ni de syndrome de masse sur les séquences réalisées."],
      ...brainCt.slice(1),
    ],
    conclusion: 'IRM encéphalique sans anomalie décelée.',
  },
  {
    protocols: [],
    modality: 'CT',
    region: 'neck',
    isFallback: true,
    parts: [
      ['Voies aériennes', 'filière pharyngolaryngée libre.'],
      [
        'Parties molles',
        "pas de collection, de masse ni d'adénomégalie. Glandes salivaires et thyroïde sans anomalie.",
      ],
      bones,
    ],
    conclusion: 'TDM cervicale sans anomalie décelée.',
  },
  {
    protocols: ['THORAX-TDM'],
    modality: 'CT',
    region: 'chest',
    isFallback: true,
    parts: [
      ...lungsCt,
      ['Gros vaisseaux', "aorte thoracique et tronc de l'artère pulmonaire de calibre normal."],
      bones,
    ],
    conclusion: 'TDM thoracique sans anomalie décelée.',
  },
  {
    protocols: ['EP-TDM'],
    modality: 'CT',
    region: 'chest',
    parts: [
      [
        'Artères pulmonaires',
        "opacification satisfaisante. Pas de défect endoluminal jusqu'au niveau sous-segmentaire. Tronc de calibre normal.",
      ],
      [
        'Cavités cardiaques et aorte',
        'pas de dilatation ventriculaire (rapport VD/VG inférieur à 1). Aorte thoracique de calibre normal.',
      ],
      ...lungsCt,
      bones,
    ],
    conclusion: "Pas d'embolie pulmonaire. Pas d'autre anomalie thoracique décelée.",
  },
  {
    protocols: ['ABDO-TDM'],
    modality: 'CT',
    region: 'abdomen_pelvis',
    parts: [
      [
        'Foie et voies biliaires',
        'foie homogène, de taille normale. Vésicule à paroi fine, voies biliaires non dilatées.',
      ],
      ['Pancréas, rate, surrénales', 'sans anomalie.'],
      [
        'Reins et voies urinaires',
        'rehaussement rénal homogène et symétrique. Pas de dilatation des cavités.',
      ],
      [
        'Tube digestif',
        "pas de distension, d'épaississement ni de défaut de rehaussement pariétal. Appendice [fin, non vu ou absent].",
      ],
      peritoneum,
      [
        'Vaisseaux et ganglions',
        "aorte de calibre normal. Tronc porte et vaisseaux mésentériques perméables. Pas d'adénomégalie.",
      ],
      ['Pelvis', 'vessie et organes pelviens sans anomalie.'],
      lungBases,
      bones,
    ],
    conclusion: "Pas d'anomalie abdomino-pelvienne aiguë décelée.",
  },
  {
    protocols: ['COLIQUE-TDM'],
    modality: 'CT',
    region: 'abdomen_pelvis',
    parts: [
      [
        'Reins',
        "de taille normale, sans calcul ni dilatation des cavités pyélocalicielles. Pas d'infiltration de la graisse périrénale.",
      ],
      ['Uretères et vessie', 'uretères fins. Pas de calcul urétéral ni vésical.'],
      ['Autres organes', "pas d'anomalie décelée sans injection. Aorte de calibre normal."],
      peritoneum,
      bones,
    ],
    conclusion: 'Pas de calcul urinaire ni de dilatation des voies excrétrices.',
  },
  {
    protocols: [],
    modality: 'CT',
    region: 'abdomen_pelvis',
    isFallback: true,
    parts: [
      [
        'Foie, voies biliaires, pancréas, rate',
        "pas d'anomalie morphologique. Voies biliaires non dilatées.",
      ],
      ['Reins et voies urinaires', 'pas de calcul ni de dilatation des cavités.'],
      ['Tube digestif', "pas de distension ni d'épaississement pariétal. Appendice [fin, non vu ou absent]."],
      peritoneum,
      ['Pelvis', 'vessie et organes pelviens sans anomalie.'],
      bones,
    ],
    conclusion: "Pas d'anomalie abdomino-pelvienne aiguë décelée.",
  },
  {
    protocols: ['POLYTRAUMA'],
    modality: 'CT',
    region: 'whole_body',
    parts: [
      ['Crâne et massif facial', "pas d'hémorragie intracrânienne, d'effet de masse ni de fracture."],
      neckArteries,
      [
        'Thorax',
        "pas de pneumothorax, d'hémothorax ni de contusion pulmonaire. Aorte intacte. Pas d'hémomédiastin ni d'hémopéricarde. Pas de fracture costale ou sternale.",
      ],
      [
        'Abdomen et pelvis',
        "pas de lésion du foie, de la rate, du pancréas ni des reins. Pas d'hémopéritoine ni de pneumopéritoine. Pas d'extravasation de produit de contraste.",
      ],
      ['Rachis', "pas de fracture ni de trouble de l'alignement cervical, thoracique ou lombaire."],
      ['Bassin', 'anneau pelvien intact.'],
    ],
    conclusion:
      'Pas de lésion traumatique crânio-encéphalique, cervicale, thoraco-abdomino-pelvienne ou rachidienne décelée.',
  },
  {
    protocols: [],
    modality: 'CT',
    region: 'whole_body',
    isFallback: true,
    parts: [
      ['Tête et cou', "pas d'hémorragie intracrânienne ni d'effet de masse. Pas d'anomalie cervicale."],
      ['Thorax', "pas d'anomalie pulmonaire, pleurale ni médiastinale."],
      ['Abdomen et pelvis', "pas d'anomalie des organes pleins ni du tube digestif. Pas d'épanchement."],
      bones,
    ],
    conclusion: "Pas d'anomalie aiguë décelée sur les étages explorés.",
  },
  {
    protocols: ['RACHIS-TDM'],
    modality: 'CT',
    region: 'spine',
    isFallback: true,
    parts: [
      spineLevel,
      alignment,
      [
        'Vertèbres et disques',
        'hauteur des corps vertébraux et des disques conservée. Pas de fracture des corps ni des arcs postérieurs.',
      ],
      ['Canal et foramens', 'pas de rétrécissement canalaire ni foraminal.'],
      ['Parties molles', "pas d'épaississement prévertébral ni d'hématome paravertébral."],
    ],
    conclusion: "Pas de fracture ni de trouble de l'alignement sur le segment rachidien exploré.",
  },
  {
    protocols: ['RACHIS-IRM'],
    modality: 'MR',
    region: 'spine',
    isFallback: true,
    parts: [
      spineLevel,
      alignment,
      [
        'Vertèbres et disques',
        "pas de tassement ni d'anomalie de signal osseux. Pas de hernie discale conflictuelle.",
      ],
      ['Canal et espace épidural', 'canal de calibre normal. Pas de collection ni de masse épidurale.'],
      ['Moelle et racines', 'morphologie et signal normaux sur la hauteur explorée, sans compression.'],
      ['Parties molles', "pas d'anomalie paravertébrale."],
    ],
    conclusion: 'Pas de compression médullaire ni radiculaire sur le segment exploré.',
  },
  {
    protocols: ['MEMBRE-TDM'],
    modality: 'CT',
    region: 'limb',
    isFallback: true,
    parts: [
      limbSegment,
      bones,
      [
        'Articulations',
        "rapports articulaires conservés. Pas d'épanchement ni de fragment intra-articulaire.",
      ],
      ['Parties molles', "pas d'hématome, de collection ni de corps étranger."],
    ],
    conclusion: 'Pas de lésion ostéo-articulaire décelée.',
  },
  {
    protocols: [],
    modality: 'MR',
    region: 'limb',
    isFallback: true,
    parts: [
      limbSegment,
      ['Os', "pas de trait de fracture ni d'anomalie de signal."],
      ['Articulations', "pas d'épanchement. Ligaments continus."],
      ['Parties molles', 'muscles et tendons de signal normal. Pas de collection.'],
    ],
    conclusion: 'IRM sans anomalie décelée sur le segment exploré.',
  },
  {
    protocols: ['THORAX-RX'],
    modality: 'CR',
    region: 'chest',
    isFallback: true,
    parts: [
      ['Poumons', "pas de foyer de condensation ni d'opacité suspecte."],
      ['Plèvre', 'culs-de-sac pleuraux libres. Pas de pneumothorax.'],
      ['Médiastin', 'silhouette cardiomédiastinale de taille et de contours normaux.'],
      ['Os', 'pas de lésion visible.'],
    ],
    conclusion: 'Radiographie du thorax sans anomalie décelée.',
  },
  {
    protocols: ['OS-RX'],
    modality: 'CR',
    region: 'limb',
    isFallback: true,
    parts: [
      limbSegment,
      ['Os', 'pas de trait de fracture visible. Trame osseuse normale.'],
      ['Articulations', 'rapports articulaires et interlignes conservés.'],
      ['Parties molles', "pas de signe d'épanchement ni de corps étranger radio-opaque."],
    ],
    conclusion: 'Pas de lésion ostéo-articulaire visible sur les incidences réalisées.',
  },
  {
    protocols: [],
    modality: 'CR',
    region: 'spine',
    isFallback: true,
    parts: [
      spineLevel,
      alignment,
      [
        'Vertèbres et disques',
        'hauteur des corps vertébraux et des disques conservée. Pas de fracture visible.',
      ],
    ],
    conclusion: 'Pas de lésion rachidienne visible sur les incidences réalisées.',
  },
];

/** The parts of a report for which there is no normal text, by region. Older drafts have them too. */
export const regionParts: Record<string, string[]> = {
  head: ['Parenchyme', 'Ventricules et espaces sous-arachnoïdiens', 'Vaisseaux', 'Os et sinus'],
  neck: ['Vaisseaux', 'Voies aériennes', 'Parties molles', 'Os'],
  chest: ['Artères pulmonaires et aorte', 'Parenchyme et plèvre', 'Médiastin', 'Os'],
  abdomen_pelvis: [
    'Foie, voies biliaires, pancréas, rate',
    'Reins et voies urinaires',
    'Tube digestif et appendice',
    'Vaisseaux',
    'Pelvis',
    'Os',
  ],
  spine: ['Alignement', 'Vertèbres et disques', 'Canal et foramens', 'Parties molles'],
  limb: ['Os', 'Articulations', 'Parties molles'],
  whole_body: ['Tête et cou', 'Thorax', 'Abdomen et pelvis', 'Rachis, bassin, membres'],
};

/** "CRANE-TDM v2" is "CRANE-TDM". */
export const protocolFamily = (code: string) => code.replace(/\s+v\d+$/, '');

/** The protocol's own template, unless the exam has another modality or region than the protocol. */
export function normalReportFor(exam: {protocol?: string; modality?: string; region?: string}) {
  const modality = exam.modality === 'DX' ? 'CR' : exam.modality;
  const family = protocolFamily(exam.protocol ?? '');
  const region = exam.region === 'unknown' ? '' : exam.region;
  // If the protocol is for another region than the exam, either text could describe what was not imaged.
  const own = normalReports.filter((one) => one.protocols.includes(family));
  if (region && own.length > 0 && !own.some((one) => one.region === region)) return undefined;
  const candidates = normalReports.filter(
    (one) => one.modality === modality && (!region || one.region === region),
  );
  return (
    candidates.find((one) => one.protocols.includes(family)) ??
    candidates.find((one) => one.isFallback && one.region === region)
  );
}
